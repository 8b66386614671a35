// The messages between the studio and the frame of a preview.

export type ToStudio = { preview: 'loaded' } | { preview: 'at'; seconds: number };

export interface ToPreview {
  seek: number; // seconds
}
