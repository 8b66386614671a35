/** Whether a video's id is that of a preview, which works only for a while and in one browser. */
export const isPreview = (id: string): boolean => id.startsWith('preview-');
