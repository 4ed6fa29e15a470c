import { exams } from '../../practice/labs/exams.property.ts';
import { defineAllCases } from '../define.ts';

defineAllCases(exams);
