// @module-tag nightly
import { readExams } from '#app/content/labs.ts';
import { exams } from '../../practice/labs/exams.property.ts';
import { defineCase } from '../define.ts';

/** The case of a mock exam plays the same scripts of these labs. */
const inMockExams = new Set(readExams().flatMap(({ tasks }) => tasks.map(({ lab }) => lab)));

for (const subject of exams.listSubjects()) if (!inMockExams.has(subject)) defineCase(exams, subject, 0);
