// Made by generate.mjs from the description of the API. Do not edit.
import './schema.js';
declare module './schema.js' {
  interface Pin {
    'pinned': true;
  }
}
