import { type Options } from './http.js';
import { type Lists, type Name } from './routes.js';
import type { operations } from './schema.js';
/** A file: a poster, captions or an archive. */
export interface File {
    body: Blob | ArrayBuffer | Uint8Array | string;
    /** Its media type, such as image/jpeg. */
    type?: string;
}
export interface CallOptions {
    signal?: AbortSignal;
    /** Repeats the answer of an earlier call with the same key. By default, each call has one of its own. */
    idempotencyKey?: string;
    /** An ETag from `etagOf`. The call fails with 412 if it would replace something that has changed since. */
    ifMatch?: string | undefined;
}
/** The ETag that came with an answer, if any. */
export declare const etagOf: (answer: object) => string | undefined;
type Empty = Record<never, never>;
type Part<O, K extends 'path' | 'query'> = O extends {
    parameters: {
        [k in K]?: infer P;
    };
} ? (P extends object ? P : Empty) : Empty;
type Json<B> = B extends {
    content: {
        'application/json': infer J;
    };
} ? J : never;
type Body<O> = O extends {
    requestBody?: infer B;
} ? (NonNullable<B> extends never ? Empty : [Json<NonNullable<B>>] extends [never] ? File : Exclude<keyof (NonNullable<B> & {
    content: object;
})['content'], 'application/json'> extends never ? Json<NonNullable<B>> : Json<NonNullable<B>> | File) : Empty;
type Flat<T> = {
    [K in keyof T]: T[K];
};
/** The argument of a call. */
export type Args<N extends Name> = Flat<Part<operations[N], 'path'> & Part<operations[N], 'query'>> & Body<operations[N]>;
type Success<R> = R extends {
    200: infer A;
} | {
    201: infer A;
} | {
    202: infer A;
} ? A : never;
type Content<A> = [A] extends [never] ? undefined : A extends {
    content: infer C;
} ? (C extends {
    'application/json': infer J;
} ? J : C extends object ? Response : undefined) : undefined;
/** What a call resolves with: the JSON of the answer, nothing, or the whole answer if it is a file. */
export type Answer<N extends Name> = Content<Success<operations[N]['responses']>>;
/** An item of a list. */
export type Item<N extends keyof Lists> = Answer<N> extends infer A ? (Lists[N] extends keyof A ? (A[Lists[N]] extends readonly (infer I)[] ? I : never) : never) : never;
/** The call has no required parameter. */
type Optional<N extends Name> = Partial<Args<N>> extends Args<N> ? true : false;
export type Calls = {
    [N in Name]: Optional<N> extends true ? (args?: Args<N>, options?: CallOptions) => Promise<Answer<N>> : (args: Args<N>, options?: CallOptions) => Promise<Answer<N>>;
};
/** Calls a route by its name. */
export declare function call(o: Options, name: Name, args?: Record<string, unknown>, options?: CallOptions): Promise<unknown>;
/** Goes through all items of a list, page by page. */
export declare function each<N extends keyof Lists>(o: Options, name: N, args?: Record<string, unknown>, options?: CallOptions): AsyncGenerator<Item<N>, void, undefined>;
export {};
