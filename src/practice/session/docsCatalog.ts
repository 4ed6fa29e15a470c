// Lists and searches the documentation pages, and finds the pages related to a lab.
import { type DocsPage, type FoundPage, type Lab, relatedPagesFor, searchPages } from '../labs/index.ts';
import type { SessionStore } from './sessionStore.ts';

export class DocsCatalog {
  constructor(private readonly store: Pick<SessionStore, 'pages'>) {}

  all(): readonly DocsPage[] {
    return this.store.pages();
  }

  search(query: string): FoundPage[] {
    return searchPages(this.all(), query);
  }

  /** Returns the pages related to a lab. */
  for(lab: Pick<Lab, 'pages' | 'competency'>): DocsPage[] {
    return relatedPagesFor(lab, this.all());
  }
}
