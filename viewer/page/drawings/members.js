// Draws sets of nodes, such as the members of a cluster, as rows of pills.

/** @import {Json} from '../json/parse.js' */
/** @import {Comparison, Drawing, Setting} from './fields.js' */
import { unquoted } from '../json/format.js';
import { findField } from '../json/inspect.js';
import { idText } from '../text/names.js';
import { classNames, span } from '../util/dom.js';
import { lastEncodedSet } from './encoded_members.js';

/**
 * @typedef {{id: string, status: string}} Member
 * @typedef {{title: string, members: Member[]}} MemberSet the title is '' for a single set
 */

const usualStatuses = ['', 'alive', 'true'];

/** @type {Drawing<MemberSet[]>} */
export const membersDrawing = { read, draw };

/**
 * Reads the members in one of four shapes, and returns null if the view has none of them:
 *
 * - With the option `encoded_in`, a set that is encoded in the log of that name. The field itself
 *   is ignored. Until the log has a set, a puzzle shows the ids in the option `in_puzzles`.
 * - A list of ids, such as `[4, 9]`.
 * - A map of such lists, such as `{"old": [4, 9], "new": [9, 21]}`, whose keys become titles.
 * - With the option `status`, a map from ids to structs, such as `{"4": {"is": "suspect"}}`. The
 *   option names the field to show, which here is "is".
 * @param {Json | undefined} field
 * @param {Json} view
 * @param {Setting} setting
 * @returns {MemberSet[] | null}
 */
function read(field, view, { options, nodes, display }) {
  if (options.encoded_in) {
    const initialIds = display.page === 'puzzle' ? options.in_puzzles : undefined;
    const ids = lastEncodedSet(findField(view, options.encoded_in), nodes) ?? initialIds;
    return ids ? [plainSet('', ids.map(idText))] : null;
  }

  if (field?.items) return [plainSet('', field.items.map(unquoted))];
  if (!field?.fields) return null;
  if (!options.status) {
    return field.fields.map(([key, { items = [] }]) => plainSet(`${key}: `, items.map(unquoted)));
  }

  const members = field.fields.map(([id, state]) => {
    return { id, status: unquoted(findField(state, options.status)) };
  });
  return [{ title: '', members }];
}

/**
 * @param {MemberSet[]} sets
 * @param {Comparison<MemberSet[]>} comparison
 * @param {Setting} setting
 */
function draw(sets, { old }, { options }) {
  if (sets.every(({ members }) => members.length === 0)) return { words: 'none', shapes: ['none'] };

  const descriptions = [];
  const shapes = [];
  for (const { title, members } of sets) {
    const majority = Math.floor(members.length / 2) + 1;
    const note = options.majority ? ` majority: ${majority} of ${members.length}` : '';
    const texts = members.map(({ id, status }) => `${id} ${status}`.trim());
    descriptions.push(title + texts.join(', ') + note);

    const oldMembers = old.find((set) => set.title === title)?.members ?? [];
    shapes.push(span('set', title, ...members.map((member) => pill(member, oldMembers)), note));
  }
  return { words: descriptions.join('; '), shapes };
}

/**
 * @param {Member} member
 * @param {Member[]} oldMembers
 */
function pill({ id, status }, oldMembers) {
  const isUnusual = !usualStatuses.includes(status);
  const hasChanged = !oldMembers.some((old) => old.id === id && old.status === status);

  const className = classNames('member', isUnusual && 'unusual', hasChanged && 'changed');
  const shownStatus = status === 'false' ? 'off' : status;
  return span(className, isUnusual ? `${id} ${shownStatus}` : id);
}

/**
 * @param {string} title
 * @param {string[]} ids
 */
function plainSet(title, ids) {
  return { title, members: ids.map((id) => ({ id, status: '' })) };
}
