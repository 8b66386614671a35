// The element <streamgate-series series="ID">. Its code is loaded only by pages that have one.

/** Makes the browser know the element. Call it after <streamgate-player> is defined. */
export function defineSeries(edge: string): void {
  if (customElements.get('streamgate-series')) return; // the page has the script twice
  customElements.define(
    'streamgate-series',
    class extends HTMLElement {
      static readonly observedAttributes = ['series'];
      private readonly root = this.attachShadow({ mode: 'open' });

      attributeChangedCallback(_: string, before: string | null, now: string | null): void {
        if (now && now !== before) void import('./series').then((m) => m.showSeries(this, this.root, edge));
      }
    },
  );
}
