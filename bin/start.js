// Runs a built script, and the scripts that it requires, with a V8 code cache, because compiling takes longer than most
// commands.
const { isAscii } = require('node:buffer');
const {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  unlinkSync,
  writeFileSync,
} = require('node:fs');
const { dirname, join } = require('node:path');
const { pathToFileURL } = require('node:url');
const { Script } = require('node:vm');

const dist = join(__dirname, '..', 'dist');

/**
 * Number of runs that update the cache. Early commands call different functions; after this many, the cache has nearly
 * all frequently used ones.
 */
const enough = 3;

/** The cache of a read-only installation, as after `sudo npm install -g`, is in the lab home. */
function locateCache() {
  const directory = join(dist, 'compiled');
  try {
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    accessSync(directory, constants.W_OK);
    return { directory };
  } catch {
    const { buildCacheDirectory, createBuildCache } = require(join(dist, 'buildCache.cjs'));
    return { directory: join(buildCacheDirectory(), 'compiled'), create: createBuildCache };
  }
}

/**
 * A cache file has two copies of an entry, because V8 does not verify a cache and crashes on a damaged one. Comparing
 * the copies is about five times faster than computing a checksum in JavaScript, or loading zlib for it.
 *
 * An entry's header has the number of runs that it covers. This size keeps V8's data aligned.
 */
const headerSize = 8;

/** Returns undefined if the cache is missing, damaged, or belongs to another user. */
function readCache(path) {
  try {
    const file = readFileSync(path);
    const entry = file.subarray(0, file.length >> 1);
    if (!entry.equals(file.subarray(entry.length))) return undefined;
    return { data: entry.subarray(headerSize), commands: entry.readInt32LE(0) };
  } catch {
    return undefined;
  }
}

/** The cache is executable code, so only the user can access it. */
function writeCache(path, { script, commands }) {
  const draft = `${path}.${process.pid}`;
  const entry = Buffer.concat([Buffer.alloc(headerSize), script.createCachedData()]);
  entry.writeInt32LE(commands, 0);
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  try {
    writeFileSync(draft, Buffer.concat([entry, entry]), { mode: 0o600 });
    renameSync(draft, path);
  } catch (error) {
    unlinkSync(draft);
    throw error;
  }
}

/**
 * V8 validates a cache only by source length, so the name includes the mtime. Otherwise a program running during a
 * rebuild could save a stale cache. Returns undefined if the script does not exist.
 */
function findCacheSuffix(script) {
  const modifiedAt = statSync(join(dist, script), { throwIfNoEntry: false })?.mtimeMs;
  return modifiedAt && `${process.version}-${process.arch}-${modifiedAt}`;
}

/** Deletes the caches of other builds and of other versions of Node.js. */
function pruneCaches(directory) {
  for (const name of readdirSync(directory, { recursive: true })) {
    const [script] = /^.*\.cjs(?=-)/.exec(name) ?? [];
    // Another process may be writing a draft, whose name continues after the suffix.
    if (script && !name.includes(findCacheSuffix(script) ?? '\0')) rmSync(join(directory, name), { force: true });
  }
}

/** Counts a run for each of the incomplete caches, and writes them. */
function saveCaches(location, incomplete) {
  try {
    if (incomplete.size > 0) location.create?.();
    const hasNew = incomplete.values().some(({ commands }) => commands === 0);
    for (const [path, cache] of incomplete) {
      cache.commands += 1;
      if (cache.commands >= enough) incomplete.delete(path);
      writeCache(path, cache);
    }
    if (hasNew) pruneCaches(location.directory);
  } catch {
    // The next start compiles the scripts again.
  }
}

/**
 * Exits with instructions when the build output is missing: in a checkout before its first build, or after an install
 * with npm scripts disabled.
 */
function endUnbuilt() {
  const folder = dirname(__dirname);
  const isCheckout = existsSync(join(folder, 'src'));
  const what = isCheckout
    ? `Run "npm start" in ${folder}.`
    : `It was installed with npm scripts disabled. Delete ${folder} and reinstall with --ignore-scripts=false.`;
  console.error(`cka-lab is not built yet. ${what}`);
  process.exit(1);
}

/** The build escapes other characters except in regular expressions and tagged templates. ASCII is faster to decode. */
function readSource(file) {
  const bytes = readFileSync(file);
  return bytes.toString(isAscii(bytes) ? 'latin1' : 'utf8');
}

function AnyClass() {}

/**
 * A proxy for a class whose script is loaded on first construction or property access. Instances belong to the real
 * class.
 */
const classLater = (load) =>
  new Proxy(AnyClass, {
    construct: (_, args) => new (load())(...args),
    get: (_, name) => load()[name],
  });

/** In seconds. V8 discards the bytecode that a process has not used for long, so its cache would be incomplete for good. */
const maxUptime = 15;

/**
 * `use` selects a separate code cache for each use of a script that needs different functions compiled. `keepsBytecode` is
 * set if a flag keeps V8 from discarding any.
 */
exports.start = function start(name, use = '', keepsBytecode = false) {
  if (!existsSync(join(dist, name))) endUnbuilt();
  const location = locateCache();
  const loaded = new Map();
  /** Scripts from the files read so far, by name. */
  const scripts = new Map();
  /** Code caches to write, by path. */
  const incomplete = new Map();
  // On exit, V8 has compiled every function that the command needed. The background process is killed instead, so it
  // emits the other event after a job.
  for (const event of ['exit', 'cka-lab:saveCodeCache'])
    process.on(event, () => (keepsBytecode || process.uptime() < maxUptime) && saveCaches(location, incomplete));
  /** Returns the scripts in a file: either one, or several that are needed together. */
  const read = (path) => {
    const file = join(dist, path);
    const suffix = findCacheSuffix(path);
    // A script's name has a hash of its content, so another version does not have it.
    if (suffix === undefined) throw new Error('cka-lab was updated and must be restarted. Your work is saved.');
    const cache = join(location.directory, `${path}-${use}${suffix}`);
    const kept = readCache(cache);
    const script = new Script(readSource(file), { filename: file, cachedData: kept?.data });
    const commands = kept && !script.cachedDataRejected ? kept.commands : 0;
    if (commands < enough) incomplete.set(cache, { script, commands });
    const found = script.runInThisContext();
    return typeof found === 'function' ? { [path]: found } : found;
  };
  const load = (path) => {
    const known = loaded.get(path);
    if (known && !known.loaded)
      throw new Error(
        `${path} was required while it was still loading: code that runs at load time cannot be loaded lazily (see build/chunks.mjs)`,
      );
    if (known) return known.exports;
    if (!scripts.has(path)) for (const [each, script] of Object.entries(read(path))) scripts.set(each, script);
    const module = {
      exports: {},
      loaded: false,
      path: dist,
      classLater,
      require: (other) => (other.endsWith('.cjs') ? load(other) : require(other)),
      get url() {
        return pathToFileURL(join(dist, path)).href;
      },
    };
    loaded.set(path, module);
    try {
      scripts.get(path)(module.require, module, module.exports);
    } catch (error) {
      // Otherwise, the next attempt would be reported as a circular import.
      loaded.delete(path);
      throw error;
    }
    module.loaded = true;
    return module.exports;
  };
  load(`./${name}`);
};
