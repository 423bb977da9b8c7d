// Runs oidc-provider over HTTPS on loopback: provider.js PORT CERT KEY REDIRECT_URL SECRET
// Claims keep the library's default placement, which follows the specification: all but "sub" come from UserInfo.
// The login page logs in the user named in its "user" query parameter.
import {readFileSync} from 'node:fs';
import {createServer} from 'node:https';
import process from 'node:process';
import {URL} from 'node:url';
import Provider from 'oidc-provider';

const [port, certificate, key, redirectUrl, secret] = process.argv.slice(2);
const issuer = `https://127.0.0.1:${port}`;
/** @type {Record<string, string[]>} */
const groups = {ann: ['staff', 'dba'], bob: ['guests']};

const provider = new Provider(issuer, {
  clients: [
    {client_id: 'confidential', client_secret: secret, redirect_uris: [redirectUrl]},
    {client_id: 'public', token_endpoint_auth_method: 'none', redirect_uris: [redirectUrl], userinfo_signed_response_alg: 'RS256'},
  ],
  claims: {profile: ['preferred_username'], groups: ['groups']},
  features: {devInteractions: {enabled: false}, jwtUserinfo: {enabled: true}},
  pkce: {required: () => true},
  findAccount: (context, id) => ({
    accountId: id,
    claims: () => ({sub: id, preferred_username: id.replace('id-', ''), groups: groups[id.replace('id-', '')]}),
  }),
});

/**
 * Completes login and consent in one step.
 * @param {import('node:http').IncomingMessage} request
 * @param {import('node:http').ServerResponse} response
 * @returns {Promise<void>}
 */
async function logIn(request, response) {
  const {params} = await provider.interactionDetails(request, response);
  const accountId = `id-${new URL(request.url ?? '', issuer).searchParams.get('user')}`;
  const grant = new provider.Grant({accountId, clientId: params.client_id});
  grant.addOIDCScope(params.scope);
  await provider.interactionFinished(request, response, {login: {accountId}, consent: {grantId: await grant.save()}});
}

const serve = provider.callback();
createServer({cert: readFileSync(certificate), key: readFileSync(key)}, (request, response) =>
  (request.url?.startsWith('/interaction/') ? logIn : serve)(request, response),
).listen(Number(port), '127.0.0.1', () => process.stdout.write('listening\n'));
