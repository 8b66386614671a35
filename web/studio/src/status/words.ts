import { sentence } from '../errors';

/** A check's detail may begin with the name of a node or a path, which keeps its case. */
export const capitalized = (detail: string): string => (/^[a-z]+ /.test(detail) ? sentence(detail) : detail);
