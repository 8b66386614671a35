// Web players as their sites give them, each on a page of an edge.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const modules = join(dirname(fileURLToPath(import.meta.url)), 'node_modules');

/** hls.js: `switch` takes the index of a rendition, from the lowest. */
const hlsjs = (folder) => ({
  script: `${folder}/dist/hls.min.js`,
  start: (url) => {
    const hls = new window.Hls({ maxBufferLength: 6, maxMaxBufferLength: 6 });
    hls.on(window.Hls.Events.ERROR, (_, e) => window.errors.push(`${e.details}${e.fatal ? ' (fatal)' : ''}`));
    hls.loadSource(url);
    hls.attachMedia(document.querySelector('video'));
    window.choose = (i) => (hls.nextLevel = i);
  },
});

export const webPlayers = {
  'hls.js 1.7': hlsjs('hls.js'),
  'hls.js 1.5': hlsjs('hls-1.5'),
  'hls.js 1.4': hlsjs('hls-1.4'),
  // It asks a dead edge for a key again and again.
  'hls.js 0.14': { ...hlsjs('hls-0.14'), stays: true },
  'Shaka 5.3': {
    script: 'shaka-player/dist/shaka-player.compiled.js',
    start: async (url) => {
      window.shaka.polyfill.installAll();
      const player = new window.shaka.Player();
      player.addEventListener('error', (e) => window.errors.push(`shaka ${e.detail.code}`));
      await player.attach(document.querySelector('video'));
      player.configure({ streaming: { bufferingGoal: 6, rebufferingGoal: 1 } });
      window.choose = (i) => {
        player.configure({ abr: { enabled: false } });
        player.selectVariantTrack(player.getVariantTracks().sort((a, b) => a.height - b.height)[i], true);
      };
      await player.load(url);
    },
  },
  'video.js 8': {
    script: 'video.js/dist/video.min.js',
    // video.js asks no other edge if the one that steers it is gone.
    query: '?backup',
    start: (url) => {
      window.videojs.Vhs.GOAL_BUFFER_LENGTH = window.videojs.Vhs.MAX_GOAL_BUFFER_LENGTH = 6;
      const player = window.videojs(document.querySelector('video'), { html5: { vhs: { overrideNative: true } } });
      player.on('error', () => window.errors.push(`video.js ${player.error()?.message}`));
      player.src({ src: url, type: 'application/x-mpegURL' });
      window.choose = (i) => {
        const all = player.tech({ IWillNotUseThisInPlugins: true }).vhs.representations();
        const heights = [...new Set(all.map((r) => r.height))].sort((a, b) => a - b);
        for (const r of all) r.enabled(r.height === heights[i]);
      };
    },
  },
};

/** A page with one player, from an edge. */
export class WebPlayer {
  constructor(page, name) {
    this.page = page;
    this.player = webPlayers[name];
    this.given = []; // host of each segment that an edge gave
    page.on('response', (r) => {
      const url = new URL(r.url());
      if (r.ok() && url.pathname.endsWith('.m4s')) this.given.push(url.host);
    });
  }

  async play(url, rate = 1) {
    await this.page.goto(`${new URL(url).origin}/healthz`);
    await this.page.evaluate((speed) => {
      document.body.innerHTML = '<video muted width="320"></video>';
      window.errors = [];
      const video = document.querySelector('video');
      video.addEventListener('canplay', () => {
        video.playbackRate = speed;
        void video.play();
      });
    }, rate);
    await this.page.addScriptTag({ content: readFileSync(join(modules, this.player.script), 'utf8') });
    await this.page.evaluate(this.player.start, url + (this.player.query ?? ''));
  }

  /** What the viewer has seen and heard so far. */
  seen() {
    return this.page.evaluate(() => {
      const video = document.querySelector('video');
      const quality = video.getVideoPlaybackQuality();
      return {
        time: video.currentTime,
        ended: video.ended,
        frames: quality.totalVideoFrames,
        height: video.videoHeight,
        sound: video.webkitAudioDecodedByteCount,
        errors: window.errors,
      };
    });
  }

  /** Waits until test(seen) holds, and gives what was seen then; undefined if it does not in time. */
  async until(test, ms) {
    const late = Date.now() + ms;
    for (;;) {
      const seen = await this.seen();
      if (test(seen)) return seen;
      if (Date.now() > late) return undefined;
      await this.page.waitForTimeout(100);
    }
  }

  choose(index) {
    return this.page.evaluate((i) => window.choose(i), index);
  }

  seek(to) {
    return this.page.evaluate((t) => {
      document.querySelector('video').currentTime = t;
    }, to);
  }
}
