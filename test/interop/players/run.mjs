// Plays a gated video in real players and prints a table. ONLY=vlc,shaka selects some of them.
// TRACE=yes makes it a traced one.
import { mkdirSync, mkdtempSync, rmSync, chmodSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { openBrowser } from '../../browser/chromium.mjs';
import { startDemo } from '../../browser/demo.mjs';
import { keepDown } from '../../browser/edges.mjs';
import { frames, makeFilm, seconds } from './film.mjs';
import { nameEdges } from './names.mjs';
import { nativePlayers, play } from './native.mjs';
import { awaitOffered, inSession, signIn } from './viewer.mjs';
import { WebPlayer, webPlayers } from './web.mjs';

const late = 20; // where players seek to, in seconds
const wait = 45_000; // ms; the film lasts 30 s
const only = (process.env.ONLY ?? '').toLowerCase().split(',');
const chosen = (players) => Object.keys(players).filter((name) => only.some((part) => name.toLowerCase().includes(part)));
const rows = {};
const note = (name, facts) => {
  rows[name] = { ...rows[name], ...facts };
};
const yes = (ok) => (ok ? 'yes' : 'NO');

// A player may repeat a frame while it waits, so extra frames are accepted.

/** Plays the whole film, then from near its end, in all native players at once. */
async function native(demo, login, dir) {
  const run = (name, from) => inSession(demo, login, (url) => play(name, { url, ca: demo.ca, dir, root: resolve('../../artifacts/players'), from }));
  const failed = (name, r) => console.error(`${name}: ${JSON.stringify({ frames: r.frames, sound: r.sound, code: r.code })}\n${r.said}`);
  const names = chosen(nativePlayers);
  await Promise.all(
    names.map(async (name) => {
      const r = await run(name, 0);
      note(name, { frames: r.frames, sound: r.sound, ok: r.frames >= frames && r.sound > seconds - 0.1 - (nativePlayers[name].loses ?? 0) });
      if (!rows[name].ok) failed(name, r);
    }),
  );
  await Promise.all(
    names.filter((name) => nativePlayers[name].seeks).map(async (name) => {
      const r = await run(name, late);
      // A player may start at the beginning of the segment that contains the time.
      const ok = r.sound > seconds - late - 0.1 - (nativePlayers[name].loses ?? 0) && r.sound < seconds - late + 2.1 && r.frames > 0;
      note(name, { seek: yes(ok), ok: rows[name].ok && ok });
      if (!ok) failed(name, r);
    }),
  );
}

/** Opens a page for each web player at once. `use` gets the player and the URL of its master playlist. */
async function onPages(demo, login, use) {
  const browser = await openBrowser({ ...demo, protocol: 'h2' });
  try {
    await Promise.all(
      chosen(webPlayers).map((name) =>
        inSession(demo, login, async (url) => {
          const page = await browser.context.newPage();
          await use(name, new WebPlayer(page, name), url);
          await page.close();
        }),
      ),
    );
  } finally {
    await browser.close();
  }
}

/** Plays the whole film in all web players. */
const whole = (demo, login) =>
  onPages(demo, login, async (name, player, url) => {
    await player.play(url);
    const end = await player.until((s) => s.ended, wait);
    const seen = end ?? (await player.seen());
    // Chromium reports decoded audio only in bytes, so use the time of the video instead.
    note(name, { frames: seen.frames, sound: seen.sound > 0 ? seen.time : 0, ok: !!end && seen.frames >= frames && seen.sound > 0 });
    if (!rows[name].ok) console.error(`${name}: ${JSON.stringify(seen)}`);
  });

/** Tests a change of rendition, a seek, and the death of the edge in use. */
async function moves(demo, login) {
  const edges = await nameEdges(demo);
  await awaitOffered(demo, login, edges[1]);
  const names = chosen(webPlayers);
  let leave;
  let ready = 0;
  let go;
  const all = new Promise((resolve) => (go = resolve));
  await onPages(demo, login, async (name, player, url) => {
    await player.play(url);
    await player.until((s) => s.time > 1, wait);
    await player.choose(0);
    // The player may already show 240p, so also wait for a second of playback. Shaka hangs if the next change of
    // quality follows at once.
    const chosenAt = (await player.seen()).time;
    const low = await player.until((s) => s.height === 240 && s.time > chosenAt + 1, wait);
    await player.choose(1);
    await player.seek(late - 8);
    const sought = await player.until((s) => s.time > late - 8 && s.height === 360, wait);
    if (++ready === names.length) {
      leave = keepDown(demo, 'edge-1');
      go();
    }
    if (webPlayers[name].stays) {
      note(name, { switch: yes(low), seek: yes(sought), ok: rows[name].ok && !!low && !!sought });
      return;
    }
    await all;
    const before = player.given.length;
    const end = await player.until((s) => s.ended, wait);
    const moved = player.given.slice(before).includes(new URL(edges[1]).host);
    const ok = low && sought && end && moved;
    note(name, { switch: yes(low), seek: yes(sought), failover: yes(end && moved), ok: rows[name].ok && !!ok });
    if (!ok) console.error(`${name}: ${JSON.stringify(await player.seen())}, asked ${player.given}`);
  });
  await leave?.();
}

function table() {
  const columns = { player: 26, frames: 8, sound: 9, seek: 6, switch: 8, failover: 10 };
  const line = (cells) => console.log(Object.entries(columns).map(([c, width]) => String(cells[c] ?? '–').padEnd(width)).join(''));
  line({ player: 'player', frames: 'frames', sound: 'sound', seek: 'seek', switch: 'switch', failover: 'failover' });
  for (const [player, r] of Object.entries(rows)) line({ player, ...r, sound: `${r.sound.toFixed(1)} s` });
  console.log(`of ${frames} frames and ${seconds} s; – means not supported or not tested`);
}

const artifacts = resolve('../../artifacts/players');
mkdirSync(artifacts, { recursive: true });
makeFilm(join(artifacts, 'film.mp4'));
const dir = mkdtempSync(join(tmpdir(), 'streamgate-players-'));
chmodSync(dir, 0o777);
const demo = await startDemo([join(artifacts, 'film.mp4'), ...(process.env.TRACE === 'yes' ? ['--trace'] : [])]);
try {
  const login = await signIn(demo.facts);
  await native(demo.facts, login, dir);
  if (chosen(webPlayers).length > 0) {
    await whole(demo.facts, login);
    await moves(demo.facts, login);
  }
} finally {
  await demo.stop();
  rmSync(dir, { recursive: true, force: true });
}
table();
process.exitCode = Object.values(rows).every((r) => r.ok) ? 0 : 1;
