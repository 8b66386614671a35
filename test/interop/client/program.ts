import { createReadStream } from 'node:fs';
import { createClient, Problem } from '@streamgate/client';

const { ORIGIN = 'https://origin.example', KEY, CHAIN = 1, CONTRACT = '0x5FbDB2315678afecb367f032d93F642f64180aa3' } = process.env;
const [, , film = 'film.mp4'] = process.argv;
const gate = createClient({ url: ORIGIN, key: KEY });

// Upload a film for the holders of a pass, and publish it as soon as it is ready.
const video = await gate.upload(createReadStream(film), {
  title: 'Making three oars',
  publish_at: new Date().toISOString(),
  gate: { erc721: { chain: Number(CHAIN), contract: CONTRACT } },
  onProgress: (sent, size) => console.log(`${Math.round((100 * sent) / size)} %`),
});
for await (const event of gate.follow({ video, since: '2026-01-01T00:00:00Z' })) {
  console.log(event.type);
  if (event.type === 'video.published') break;
}

for await (const { id, title } of gate.each('listVideos', { page_size: 1 })) console.log(id, title);

try {
  await gate.openViewerSession({ external_id: 'user-42', video, site: 'https://club.example' });
} catch (e) {
  if (!(e instanceof Problem)) throw e;
  console.log(e.kind, e.body.rule, e.body.satisfy);
}
