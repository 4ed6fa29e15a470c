import { testTopic } from './recordings.ts';

testTopic('helm');
