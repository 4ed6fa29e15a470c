// Exits with a short message if Node is too old. This file uses only syntax that old versions can parse.
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
if (major < 20 || (major === 20 && minor < 1)) {
  console.error(`cka-lab requires Node.js 20.1 or later. You are running Node.js ${process.versions.node}.`);
  process.exit(1);
}
