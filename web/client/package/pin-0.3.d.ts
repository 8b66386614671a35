// Made by generate.mjs from the description of the API. Do not edit.
import './schema.js';
declare module './schema.js' {
  interface Pin {
    '0.4': true;
    '0.5': true;
    '0.6': true;
    '0.7': true;
  }
}
