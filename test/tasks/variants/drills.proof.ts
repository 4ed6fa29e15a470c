import { proveLaterVariants } from '../index.ts';

proveLaterVariants('drill');
