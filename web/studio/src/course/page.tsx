// One page that sells a course.
import type { JSX } from 'preact';

export const CoursePage = (_: { id: string; part: string }): JSX.Element | null => null;
