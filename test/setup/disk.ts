// No test needs its files to survive a power failure, so none waits for the disk. The tests of transactions still see
// each call, because they wrap this function.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

fs.fsyncSync = () => {};
syncBuiltinESMExports();
