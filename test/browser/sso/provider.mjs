// A school's OpenID Connect provider. It is on another site than the studio, and asks only for a user name.
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import Provider, { interactionPolicy } from 'oidc-provider';

const form = `<!doctype html><html lang="en"><title>Example School</title><h1>Example School</h1>
<form method="post"><label>User name <input name="user"></label><button>Log in</button></form>`;

/** The usual policy, except that the session of a disabled user no longer counts. */
function policyWith(disabled) {
  const policy = interactionPolicy.base();
  const isDisabled = ({ oidc }) => disabled.has(oidc.session.accountId);
  policy.get('login').checks.add(new interactionPolicy.Check('disabled', 'the account is disabled', isDisabled));
  return policy;
}

/** An organisation's own applications need no consent. */
async function grantAll({ oidc }) {
  const grant = new oidc.provider.Grant({ clientId: oidc.client.clientId, accountId: oidc.session.accountId });
  grant.addOIDCScope('openid email');
  await grant.save();
  return grant;
}

/** Makes a provider for one client. `disabled` has user names, and `forms` counts how often it has asked for one. */
export function makeProvider(port, client) {
  const issuer = `http://127.0.0.1:${port}`;
  const disabled = new Set();
  const key = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' });
  const provider = new Provider(issuer, {
    clients: [client],
    jwks: { keys: [key] },
    cookies: { keys: [randomUUID()] },
    pkce: { required: () => true },
    features: { devInteractions: { enabled: false } },
    interactions: { policy: policyWith(disabled) },
    loadExistingGrant: grantAll,
    // All users have one address, which must not make them one member.
    claims: { email: ['email'] },
    findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, email: 'office@school.example' }) }),
    ttl: { AccessToken: 60, Grant: 3600, IdToken: 60, Interaction: 600, Session: 3600 },
  });

  const made = { issuer, disabled, forms: 0 };
  const logIn = async (request, response) => {
    if (request.method === 'GET') {
      made.forms++;
      response.writeHead(200, { 'Content-Type': 'text/html' }).end(form);
      return;
    }
    const user = new URLSearchParams(await text(request)).get('user');
    const refusal = { error: 'access_denied', error_description: 'This account is disabled' };
    await provider.interactionFinished(
      request,
      response,
      disabled.has(user) ? refusal : { login: { accountId: user } },
    );
  };

  const serve = provider.callback();
  const server = createServer((request, response) => {
    response.setHeader('Cross-Origin-Opener-Policy', 'same-origin'); // which cuts a tab off from its opener
    return request.url.startsWith('/interaction/') ? logIn(request, response) : serve(request, response);
  });

  made.start = () => once(server.listen(port, '127.0.0.1'), 'listening');
  made.stop = () => server.close().closeAllConnections();
  return made;
}
