// Prints to stderr which of the package's bundles and documentation files a program reads.
const fs = require('node:fs');
const { basename } = require('node:path');

const read = fs.readFileSync;
const fileNames = new Set();
fs.readFileSync = (path, ...options) => {
  if (/\.cjs$|pages\.json$/.test(String(path))) fileNames.add(basename(String(path)));
  return read(path, ...options);
};
process.on('exit', () => fs.writeSync(2, [...fileNames].join('\n')));
