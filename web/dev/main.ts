// `make dev-web`: the pages with hot reload, in front of a demo. Arguments go to `streamgate demo`.
import { parseArgs } from 'node:util';
import { type Demo, loginFragment, startDemo, variables } from './demo.ts';
import { serveStudio, serveViewers } from './servers.ts';

const args = process.argv.slice(2);
const flags = parseArgs({ args, strict: false, options: { ports: { type: 'string' } } }).values;
const base = Number(flags.ports ?? 5200); // apart from those of `make demo`
const watchPort = base + 41;
const studioPort = base + 42;

async function serve(demo: Demo): Promise<void> {
  await serveViewers(demo, watchPort);
  await serveStudio(demo, studioPort);
  const exported = Object.entries(variables(demo)).map(([name, text]) => `${name}='${text.replaceAll("'", "'\\''")}'`);
  console.log(`
Edits in web/player and web/studio appear on these pages. Accept the demo's certificate for each.

  Watch   https://localhost:${watchPort}/watch/${demo.video}
          (sign in as alice)
  Studio  https://localhost:${studioPort}/${loginFragment(demo)}
          (signs you in once, within five minutes; later, enter the token below under "Other ways")

For the command line:
  export ${exported.join(' ')}

The demo runs the last \`make build\`. Ctrl-C stops everything.`);
}

const demo = startDemo(base, watchPort, args);
for (const event of ['SIGINT', 'SIGTERM', 'SIGHUP', 'exit']) process.on(event, demo.stop);
demo.ready.then(serve).catch((e: Error) => {
  console.error(`dev-web: ${e.message}`);
  process.exitCode = 1;
  demo.stop();
});
const code = await demo.exitCode;
process.exit(process.exitCode ?? code);
