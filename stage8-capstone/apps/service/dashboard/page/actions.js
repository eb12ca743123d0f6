// Asks the dashboard's server to change the service (dashboard.h).

const unauthorized = 401;

/** Fires a "done" event after each action, whether or not it succeeded. */
export const actionEvents = new EventTarget();

/**
 * Posts an action. For example, `act('kill', 'server-2')` posts to /kill/server-2.
 * It doesn't reject if the server is unreachable, since the next poll reports that.
 * @param {...string} words
 * @returns {Promise<void>}
 */
export async function act(...words) {
  const headers = { Authorization: `Bearer ${sessionStorage.getItem('secret') ?? ''}` };
  const request = fetch(`/${words.join('/')}`, { method: 'POST', headers });
  const response = await request.catch(() => null);

  // The server requires the secret if other machines can reach it.
  if (response?.status === unauthorized) {
    const secret = prompt('The secret of the service (OCTET_SECRET):') ?? '';
    sessionStorage.setItem('secret', secret);
    if (secret) return act(...words);
  }

  actionEvents.dispatchEvent(new Event('done'));
}
