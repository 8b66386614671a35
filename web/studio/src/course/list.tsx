// The page "Courses".
import type { JSX } from 'preact';

export const Courses = (): JSX.Element | null => null;
