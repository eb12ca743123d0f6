// The sharded store: a tile for each shard, and a box for each group, which holds the cards of its
// servers.

import { find, findAll, instantiate } from '../../../../../viewer/experiment/dom.js';
import { act } from './actions.js';
import { countOf } from './format.js';

/** @import {Group, Store} from './state.js' */

/**
 * Returns the group that serves a shard or, failing that, one that still keeps an old copy.
 * @param {number} shard
 * @param {Group[]} groups
 */
function holderOf(shard, groups) {
  const holders = groups.filter(({ held }) => shard in held);
  return holders.find(({ held }) => held[shard].serves) ?? holders.at(0);
}

/**
 * @param {HTMLElement} tile
 * @param {number} shard
 * @param {Group | undefined} holder
 */
function updateTile(tile, shard, holder) {
  const [name, location, size] = tile.children;
  name.textContent = `shard ${shard}`;

  if (!holder) {
    tile.dataset.group = '';
    tile.classList.add('waits');
    location.textContent = 'not seen';
    size.textContent = '–';
    return;
  }

  const { serves, keys } = holder.held[shard];
  tile.dataset.group = String(holder.number); // selects the color
  tile.classList.toggle('waits', !serves || !holder.hasLeader);
  location.textContent = serves ? `group ${holder.number}` : `leaves ${holder.number}`;
  size.textContent = countOf(keys, 'key');
}

/** @param {Store} store */
function showTiles({ groups, shardCount }) {
  const row = find('#shards');
  while (row.childElementCount < shardCount) row.append(instantiate('tile'));

  for (const [shard, tile] of findAll('.tile', row).entries()) {
    updateTile(tile, shard, holderOf(shard, groups));
  }
}

/** @param {Group} group */
function addGroupBox({ name, number }) {
  const box = instantiate('group');
  box.id = name;
  box.dataset.group = String(number);
  box.style.order = String(number);

  find('h2', box).textContent = `group ${number}`;
  find('button', box).addEventListener('click', () => act('remove', name));

  find('#groups').append(box);
  return box;
}

/** @param {Group} group */
function describeGroup({ phase, hasLeader, held }) {
  const served = Object.values(held).filter((shard) => shard.serves);
  const keyCount = served.reduce((sum, shard) => sum + shard.keys, 0);
  const contents = `${countOf(served.length, 'shard')}, ${countOf(keyCount, 'key')}`;

  const condition = hasLeader ? contents : 'no leader';
  return phase === 'member' ? condition : `${phase}, ${condition}`;
}

/**
 * @param {Group[]} groups
 * @param {number} memberCount
 */
function showGroups(groups, memberCount) {
  for (const box of findAll('#groups [data-group]')) {
    if (!groups.some((group) => group.name === box.id)) box.remove();
  }

  for (const group of groups) {
    const box = document.getElementById(group.name) ?? addGroupBox(group);
    find('.note', box).textContent = describeGroup(group);

    const isRemovable = group.phase === 'member' && memberCount > 1;
    find('button', box).toggleAttribute('disabled', !isRemovable);
  }
}

/** @param {Store} store */
export function showShards(store) {
  const { groups, shardCount, maxGroups } = store;
  const memberCount = groups.filter((group) => group.phase === 'member').length;

  document.body.classList.add('has-shards');
  find('#store').textContent = `${shardCount} shards in ${countOf(memberCount, 'group')}`;
  find('#add-group').toggleAttribute('disabled', groups.length === maxGroups);

  showTiles(store);
  showGroups(groups, memberCount);
}
