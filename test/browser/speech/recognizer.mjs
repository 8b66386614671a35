// OpenAI's transcription API in front of pocketsphinx.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { promisify } from 'node:util';

/** Returns verbose_json. pocketsphinx prints each utterance, and then a line for each of its words and pauses. */
async function recognize(file) {
  const args = ['-infile', file, '-time', 'yes', '-logfn', '/dev/null', '-remove_silence', 'no'];
  const { stdout } = await promisify(execFile)('pocketsphinx_continuous', args);

  const words = [...stdout.matchAll(/^([a-z'.]+)(?:\(\d\))? ([\d.]+) ([\d.]+) [\d.]+$/gm)].map(
    ([, word, start, end]) => ({
      word,
      start: Number(start),
      end: Number(end),
    }),
  );
  const text = words.map(({ word }) => word).join(' ');
  return { text, words, segments: text ? [{ start: words[0].start, end: words.at(-1).end, text }] : [] };
}

/** Starts the server. `pieces` counts its requests. */
export async function startRecognizer(folder) {
  const recognizer = { pieces: 0 };
  const server = createServer(async (request, response) => {
    const form = await new Response(request, { headers: request.headers }).formData();
    const file = join(folder, `piece-${++recognizer.pieces}.wav`);
    await writeFile(file, Buffer.from(await form.get('file').arrayBuffer()));
    response.end(JSON.stringify(await recognize(file)));
  });

  await once(server.listen(0, '127.0.0.1'), 'listening');
  recognizer.url = `http://127.0.0.1:${server.address().port}/v1/audio/transcriptions`;
  recognizer.stop = () => server.close().closeAllConnections();
  return recognizer;
}
