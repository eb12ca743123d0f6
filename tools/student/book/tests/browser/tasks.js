// Games in which a player does a sandbox's task, or goes wrong in some way. Each begins at the start.

/** @import {Player} from './player.js' */

const impossible = 'can no longer be done';
const allServers = [21, 4, 9, 37, 2];

/** Long enough for an election, or for any exchange of messages. */
const settleMs = 1000;

/** @type {Record<string, Record<string, (player: Player) => Promise<void>>>} by part */
export const games = {
  '2c': {
    async 'the task'(player) {
      await answerCall(player);
      player.expectTask(1);

      await player.play('lose.40.7.Reply');
      player.expectTask(2);

      await player.waitFor(/Returned/);
      player.expectTask(3, 'executed it only once');
    },

    async 'the reply arrives'(player) {
      await answerCall(player);
      await player.waitFor(/Returned/);
      player.expectTask(0, 'before you dropped its reply');
    },

    async 'a copy of the reply makes a retry unnecessary'(player) {
      await answerCall(player);
      await player.play('duplicate.40.7.Reply', 'lose.40.7.Reply', 'deliver.40.7.Reply');
      player.expectTask(0, 'without a retry');
    },
  },

  '2d': {
    async 'the task'(player) {
      await player.play('input.1.Multicast', 'input.2.Multicast');
      await player.wait(settleMs);
      player.expectTask(1);

      await player.play('input.1.Multicast', 'lose.1.2.Envelope');
      await player.wait(settleMs);
      player.expectTask(2);

      await player.play('input.3.Multicast');
      await player.wait(settleMs);
      player.expectTask(3, 'delivery got stuck');
    },

    async 'a message is dropped too early'(player) {
      await player.play('input.1.Multicast', 'input.2.Multicast', 'lose.1.3.Envelope');
      player.expectTask(0);

      await player.wait(settleMs);
      player.expectTask(0, impossible);
    },

    async 'a member is paused too early'(player) {
      await player.play('pause.3', 'input.1.Multicast', 'input.2.Multicast');
      await player.wait(settleMs);
      player.expectTask(0, 'lost to a pause');
    },

    async 'only a duplicate is dropped early'(player) {
      await player.play('input.1.Multicast', 'duplicate.1.3.Envelope', 'lose.1.3.Envelope');
      await player.wait(settleMs);
      player.expectTask(0);
    },
  },

  '3b': {
    async 'the task'(player) {
      await player.input(21, 'Append');
      player.expectTask(1);

      await player.play('input.21.NewMap', 'lose.21.4.Offer');
      player.expectTask(2);

      await player.waitFor(/^deliver .* TransferAck/);
      await player.input(4, 'Get');
      player.expectTask(3, 'reads x = "a"');
    },

    async 'the crashes come before and after the move'(player) {
      await player.input(21, 'Append');
      await player.play('crash.21', 'restart.21', 'input.21.NewMap');
      player.expectTask(1);

      await player.waitFor(/^deliver .* TransferAck/);
      await player.play('crash.4');
      player.expectTask(1);
    },

    async 'only the second move is disturbed'(player) {
      await player.input(21, 'Append');
      await player.play('input.21.NewMap');
      await player.waitFor(/^deliver .* TransferAck/);

      await player.play('input.4.NewMap', 'input.4.NewMap', 'lose.4.9.Offer');
      player.expectTask(2);
    },
  },

  '3e': {
    async 'the task'(player) {
      await player.play('isolate.4');
      player.expectTask(1);

      await readSiblings(player);
      player.expectTask(2);

      await player.input(9, 'A1');
      await player.waitFor(/^emit 9 .* Stored/);
      await player.input(9, 'Get');
      await player.waitFor(/^emit .* GetResult /);
      player.expectTask(3, 'Although N4 was isolated');
    },

    async 'the replica is reconnected before the writes'(player) {
      await player.play('isolate.4', 'reconnect.4');
      await readSiblings(player);
      player.expectTask(0, 'N4 was back in contact');
    },

    async 'N21 is isolated'(player) {
      await player.play('isolate.21');
      player.expectTask(0);
    },
  },

  '4a': {
    async 'the task'(player) {
      const old = await isolateLeader(player);
      player.expectTask(1);

      await player.wait(settleMs);
      player.expectTask(2);

      await player.play(`reconnect.${old}`);
      player.expectTask(2);
      await player.wait(settleMs);
      player.expectTask(3, `S${old} still considered itself leader`);
    },

    async 'a follower is isolated'(player) {
      await player.wait(settleMs);
      await player.play(`isolate.${allServers.find((id) => id !== player.leader)}`);
      player.expectTask(0);
    },

    async 'the network heals at once'(player) {
      await player.play(`reconnect.${await isolateLeader(player)}`);
      player.expectTask(0, 'back in contact');
    },
  },

  // sandboxes.js does this task on the front page.
  '4b': {
    async 'the leader proposes after it is reconnected'(player) {
      const leader = await isolateLeader(player);
      await player.play(`reconnect.${leader}`, `input.${leader}.Propose`);
      player.expectTask(0);
    },

    async 'the network heals before the new leader has a command'(player) {
      const old = await isolateLeader(player);
      await player.play(`input.${old}.Propose`);
      await player.wait(settleMs);
      player.expectTask(1);

      await player.play(`reconnect.${old}`);
      player.expectTask(0, 'back in contact');
    },
  },

  '4c': {
    async 'the task'(player) {
      await player.wait(settleMs);
      await player.play(`input.${player.leader}.Propose`);
      await player.waitFor(/Committed/);

      await player.play(...allServers.slice(1).map((id) => `crash.${id}`));
      player.expectTask(1);
      await player.play('crash.21', 'restart.21', 'restart.4', 'restart.9');
      player.expectTask(2);

      await player.wait(2 * settleMs);
      player.expectTask(3, 'no committed command was lost');
    },
  },

  '4d': {
    async 'the task'(player) {
      await player.wait(settleMs);
      await dropReplyToAppend(player);
      player.expectTask(1);

      await player.waitFor(/^emit 70 .* Done/);
      player.expectTask(2);

      await dropReplyToAppend(player);
      await player.play(`crash.${player.leader}`);
      await player.waitFor(/^emit 70 .* Done/);
      player.expectTask(3, 'x at "1 2 "');
    },

    async 'the leader crashes after the retry has arrived'(player) {
      await player.wait(settleMs);
      await dropReplyToAppend(player);
      await player.waitFor(/^emit 70 .* Done/);

      await dropReplyToAppend(player);
      await player.waitFor(/^deliver \d+ 70 /);
      await player.play(`crash.${player.leader}`);
      await player.waitFor(/^emit 70 .* Done/);
      player.expectTask(2);
    },
  },

  '5b': {
    async 'the task'(player) {
      await formGroup(player);

      await player.dropNext('Ack');
      player.expectTask(1);
      await player.waitFor(/^send .* PingRequest/);
      player.expectTask(2);

      await player.play('isolate.40');
      await player.waitFor(/^emit (?!40).* Changed .*"node":40,"status":"suspect"/);
      player.expectTask(3);

      await player.play('reconnect.40');
      await player.wait(8 * settleMs);
      player.expectTask(4, 'which refuted that');
    },

    async 'a member is isolated, but nothing is dropped'(player) {
      await formGroup(player);
      await player.play('isolate.40');
      await player.waitFor(/^emit (?!40).* Changed .*"node":40,"status":"suspect"/);
      player.expectTask(1);
    },

    async 'a member leaves before it has joined'(player) {
      await player.play('input.77.Leave');
      await formGroup(player);
    },
  },

  '6b': {
    async 'the task'(player) {
      await causeBackup(player);

      await player.play('crash.3');
      player.expectTask(1);
      await finishJob(player, [2, 4, 5]);
      player.expectTask(3, 'after W3 had crashed with its output');
    },

    async 'the crashed worker has finished nothing'(player) {
      await causeBackup(player);
      await player.play('crash.2');
      await finishJob(player, [3, 4, 5]);
      player.expectTask(1, `before step 2 was done. The task ${impossible}`);
    },

    async 'the coordinator crashes'(player) {
      await player.play('crash.1', 'restart.1', 'input.1.StartJob');
      player.expectTask(0);

      await player.play('crash.1', 'restart.1');
      player.expectTask(0, impossible);
    },
  },
};

/** @param {Player} player */
async function answerCall(player) {
  await player.play('input.7.Call', 'deliver.7.40.Request', 'input.40.Executed');
}

/** @param {Player} player */
async function readSiblings(player) {
  for (const [id, value] of Object.entries({ 9: 'a1', 21: 'b1' })) {
    await player.input(Number(id), value);
    await player.waitFor(/^emit .* Stored /);
  }

  await player.input(9, 'Get');
  await player.waitFor(/^emit .* GetResult /);
}

/** @param {Player} player */
async function isolateLeader(player) {
  await player.wait(settleMs);
  const { leader } = player;
  await player.play(`isolate.${leader}`);
  return leader;
}

/** @param {Player} player */
async function dropReplyToAppend(player) {
  await player.play('input.70.Call');
  await player.dropNext('Reply');
}

/** @param {Player} player */
async function formGroup(player) {
  player.expectTask(0);
  await player.wait(6 * settleMs);
  player.expectTask(1);
}

/**
 * Leaves worker 2 waiting, while worker 3 finishes all other tasks that it can get.
 * @param {Player} player
 */
async function causeBackup(player) {
  await player.play('input.1.StartJob');
  await player.wait(settleMs);
  player.expectTask(0);

  for (let count = 0; count < 5; count += 1) {
    await player.play('input.3.Executed');
    await player.waitFor(/^emit 3 .* Execute /);
  }
  player.expectTask(1);
}

/**
 * @param {Player} player
 * @param {number[]} workers
 */
async function finishJob(player, workers) {
  // By then, the coordinator has noticed any crash.
  await player.wait(15 * settleMs);

  for (let round = 0; round < 10; round += 1) {
    const moves = workers.map((id) => `input.${id}.Executed`);
    await player.play(...moves.filter((move) => player.canPlay(move)));
    await player.wait(settleMs / 10);
  }
}
