// The top of the page, which says whose text this is and how its server is connected.

import { find } from '../../../../viewer/experiment/dom.js';
import { setCut } from './server.js';

/** @import {Reply} from './server.js' */

/** @returns {HTMLInputElement} */
function findCutSwitch() {
  return find('#cut');
}

/** Makes the switch disconnect and reconnect the server. */
export function connectCutSwitch() {
  const checkbox = findCutSwitch();
  checkbox.addEventListener('change', () => setCut(checkbox.checked));
}

/**
 * Shows an error above the text.
 * @param {string} text an empty string hides the message
 */
export function showProblem(text) {
  const box = find('#problem');
  box.textContent = text;
  box.hidden = text === '';
}

/** @param {Reply} reply */
function describeConnection({ isCut, waiting, people }) {
  const condition = isCut ? 'cut off' : 'connected';
  if (waiting.length === 0) return condition;

  const backlogs = waiting.map(([author, changeCount]) => `${changeCount} to ${people[author]}`);
  return `${condition}, unsent changes: ${backlogs.join(', ')}`;
}

/**
 * Updates the user's name, the switch, and the description of the connection.
 * @param {Reply} reply
 */
export function showStatus(reply) {
  const { people, self, isCut, waiting } = reply;

  document.title = `${people[self]}’s text`;
  document.body.classList.add(`by-${self}`);
  find('#name').textContent = people[self];

  document.body.classList.toggle('cut', isCut);
  findCutSwitch().checked = isCut;

  const status = find('#status');
  status.textContent = describeConnection(reply);
  status.classList.toggle('waits', isCut || waiting.length > 0);

  showProblem(reply.problem);
}
