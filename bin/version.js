// Exits with a short message if Node is too old. This file uses only syntax that old versions can parse.
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`cka-lab requires Node.js 26 or later. You are running Node.js ${process.versions.node}.`);
  process.exit(1);
}
