// Looks inside parsed JSON.

/** @import {Field, Json} from './parse.js' */

/**
 * Returns the fields of an object, or the elements of an array with their indexes as names.
 * @param {Json | null | undefined} value
 * @returns {Field[]}
 */
export function childrenOf(value) {
  return value?.fields ?? value?.items?.map((item, index) => [String(index), item]) ?? [];
}

/**
 * Returns the field with this name, searching nested objects if the outer one doesn't have it.
 * @param {Json | null | undefined} value
 * @param {string | undefined} name
 * @returns {Json | undefined}
 */
export function findField(value, name) {
  const fields = value?.fields ?? [];
  const own = fields.find(([fieldName]) => fieldName === name);
  if (own) return own[1];

  return fields.map(([, inner]) => findField(inner, name)).find(Boolean);
}

/**
 * Returns the contents of a string, or undefined for any other value.
 * @param {Json | undefined} value
 * @returns {string | undefined}
 */
export function stringIn(value) {
  return value?.text?.startsWith('"') ? JSON.parse(value.text) : undefined;
}

/**
 * Returns a copy without the named fields, at any depth of nested objects.
 * @param {Json} value
 * @param {string[]} names
 * @returns {Json}
 */
export function withoutFields(value, names) {
  if (!value.fields) return value;

  const kept = value.fields.filter(([name]) => !names.includes(name));
  return { fields: kept.map(([name, inner]) => [name, withoutFields(inner, names)]) };
}
