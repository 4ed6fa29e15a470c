// Preloaded under Wine: copies what Node.js writes to the console into a file. Wine's console counts the characters of
// escape sequences as text, and breaks the lines in the wrong places.
const { appendFileSync } = require('node:fs');
const { WriteStream } = require('node:tty');

const { write } = WriteStream.prototype;
WriteStream.prototype.write = function (chunk, ...rest) {
  appendFileSync(process.env.SMOKE_OUTPUT, chunk);
  return write.call(this, chunk, ...rest);
};
