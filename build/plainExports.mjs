// A Vite plugin that makes the simulator faster in tests. Vitest turns every export into a getter, and every re-export
// into another one, which V8 cannot inline. The source code never reassigns an export, so values can replace the getters.
import { createHash } from 'node:crypto';

// An export that is still undefined is part of an import cycle, and keeps its getter. V8 stores the exports as a hash
// table, until a loop enumerates an object that inherits from them.
const epilogue = `
for (const [name, value] of globalThis.Object.entries(__vite_ssr_exports__))
  if (value !== undefined) globalThis.Object.defineProperty(__vite_ssr_exports__, name, { value, writable: true });
for (const _ in { __proto__: __vite_ssr_exports__ });
`;

export const plainExports = (root) => ({
  // Vitest's cache of transformed modules depends on the names of the plugins, but not on their code.
  name: `plain-exports-${createHash('sha1').update(epilogue).digest('hex')}`,
  transform: (code, path) =>
    path.startsWith(`${root.replaceAll('\\', '/')}src/`) && /\.tsx?$/.test(path)
      ? { code: code + epilogue, map: null }
      : undefined,
});
