// Gives the collaborative editing libraries that others.mjs measures a common interface.

/**
 * @typedef {[position: number, erasedCount: number, inserted: string]} Edit
 *
 * @typedef {object} Replica
 * @property {() => string} text
 * @property {() => Uint8Array} save
 *
 * @typedef {object} Library
 * @property {(edits: Edit[]) => Replica} write applies the edits to a new document
 * @property {(backup: Uint8Array) => Replica} restore
 */

/**
 * Replays the edits on any text that has these two methods.
 * @param {Edit[]} edits
 * @param {object} text
 * @param {(position: number, count: number) => void} text.delete
 * @param {(position: number, inserted: string) => void} text.insert
 */
function applyEdits(edits, text) {
  for (const [position, erasedCount, inserted] of edits) {
    if (erasedCount > 0) text.delete(position, erasedCount);
    if (inserted) text.insert(position, inserted);
  }
}

/**
 * @param {NodeJS.Require} load
 * @returns {Library}
 */
function loadAutomerge(load) {
  const Automerge = load('@automerge/automerge');

  /** @param {{text: string}} doc */
  const replicaOf = (doc) => ({ text: () => doc.text, save: () => Automerge.save(doc) });

  return {
    write(edits) {
      /** @param {object} draft */
      const spliceAll = (draft) => {
        for (const [position, erasedCount, inserted] of edits) {
          Automerge.splice(draft, ['text'], position, erasedCount, inserted);
        }
      };

      const empty = Automerge.from({ text: '' });
      return replicaOf(Automerge.change(empty, spliceAll));
    },

    restore: (backup) => replicaOf(Automerge.load(backup)),
  };
}

/**
 * @param {NodeJS.Require} load
 * @returns {Library}
 */
function loadDiamondTypes(load) {
  const { Doc } = load('diamond-types-node');

  /** @param {InstanceType<typeof Doc>} doc */
  const replicaOf = (doc) => ({ text: () => doc.get(), save: () => doc.toBytes() });

  return {
    write(edits) {
      const doc = new Doc('author');
      applyEdits(edits, { delete: doc.del.bind(doc), insert: doc.ins.bind(doc) });
      return replicaOf(doc);
    },

    restore: (backup) => replicaOf(Doc.fromBytes(backup)),
  };
}

/**
 * @param {NodeJS.Require} load
 * @returns {Library}
 */
function loadLoro(load) {
  const { LoroDoc } = load('loro-crdt');

  /** @param {InstanceType<typeof LoroDoc>} doc */
  const replicaOf = (doc) => ({
    text: () => doc.getText('text').toString(),
    save: () => doc.export({ mode: 'snapshot' }),
  });

  return {
    write(edits) {
      const doc = new LoroDoc();
      applyEdits(edits, doc.getText('text'));
      doc.commit();
      return replicaOf(doc);
    },

    restore: (backup) => replicaOf(LoroDoc.fromSnapshot(backup)),
  };
}

/**
 * @param {NodeJS.Require} load
 * @returns {Library}
 */
function loadYjs(load) {
  const { Doc, applyUpdate, encodeStateAsUpdate } = load('yjs');

  /** @param {InstanceType<typeof Doc>} doc */
  const replicaOf = (doc) => ({
    text: () => doc.getText('text').toString(),
    save: () => encodeStateAsUpdate(doc),
  });

  return {
    write(edits) {
      const doc = new Doc();
      applyEdits(edits, doc.getText('text'));
      return replicaOf(doc);
    },

    restore(backup) {
      const doc = new Doc();
      applyUpdate(doc, backup);
      return replicaOf(doc);
    },
  };
}

/**
 * The libraries are optional, so each is loaded only when it is measured.
 * @type {Record<string, (load: NodeJS.Require) => Library>}
 */
export const loaders = {
  automerge: loadAutomerge,
  'diamond-types': loadDiamondTypes,
  loro: loadLoro,
  yjs: loadYjs,
};
