// A browser's network: a SOCKS5 proxy that reaches only this machine, and that a test can take away.
import { once } from 'node:events';
import { connect, createServer } from 'node:net';

const isLocal = (host) => host === '127.0.0.1' || host === 'localhost' || host.endsWith('.localhost');

// RFC 1928
const noAuthentication = Buffer.from([5, 0]);
const reply = (code) => Buffer.from([5, code, 0, 1, 0, 0, 0, 0, 0, 0]);
const [succeeded, unreachable] = [0, 3];
const byName = 3;

function destinationOf(request) {
  const host = request[3] === byName ? request.subarray(5, -2).toString() : request.subarray(4, -2).join('.');
  return { host, port: request.readUInt16BE(request.length - 2) };
}

export class Network {
  #server = createServer((client) => this.#accept(client));
  #sockets = new Set();
  #down = false;

  static async start() {
    const network = new Network();
    await once(network.#server.listen(0, '127.0.0.1'), 'listening');
    return network;
  }

  get address() {
    return `127.0.0.1:${this.#server.address().port}`;
  }

  /** Breaks all connections, and refuses new ones. */
  lose() {
    this.#down = true;
    for (const socket of this.#sockets) socket.destroy();
  }

  restore() {
    this.#down = false;
  }

  stop() {
    this.lose();
    this.#server.close();
  }

  #track(socket) {
    this.#sockets.add(socket);
    socket.on('error', () => undefined); // it closes as well
    socket.on('close', () => this.#sockets.delete(socket));
  }

  #accept(client) {
    this.#track(client);
    client.once('data', () => {
      client.write(noAuthentication);
      client.once('data', (request) => this.#tunnel(client, destinationOf(request)));
    });
  }

  #tunnel(client, { host, port }) {
    if (this.#down || !isLocal(host)) {
      client.end(reply(unreachable));
      return;
    }
    const server = connect(port, '127.0.0.1', () => {
      client.write(reply(succeeded));
      client.pipe(server).pipe(client);
    });
    this.#track(server);
    server.on('close', () => client.end());
    client.on('close', () => server.destroy());
  }
}
