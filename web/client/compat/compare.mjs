// Compares a type of a released client with today's. Assignability alone is not enough: it accepts the loss of an optional
// member or of an enum's value, and checks the parameters of methods in either direction.
import ts from 'typescript';

/** A program reads results, and writes arguments. */
export const READ = 'read';
export const WRITE = 'write';

/** The parts of the schema that describe requests. */
const request = /^components\.schemas\.\w+Request$|^(components|operations|paths)\b.*\.(parameters|requestBody)$/;

const variants = (type) => (type.isUnion() ? type.types : [type]);
const isOptional = (member) => (member.flags & ts.SymbolFlags.Optional) !== 0;
const isObject = (type) => (type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection)) !== 0;

export class Comparison {
  /** What would no longer compile, one line each. */
  breaks = [];
  #seen = new Set();

  constructor(program) {
    this.program = program;
    this.checker = program.getTypeChecker();
  }

  /** Notes each break once, at the first path that leads to it. */
  compare(path, old, now, use) {
    if (old === now) return;
    this.#values(path, old, now, use);

    const oldObjects = variants(old).filter(isObject);
    const newObjects = variants(now).filter(isObject);
    if (oldObjects.length === 1 && newObjects.length === 1) this.#object(path, oldObjects[0], newObjects[0], use);
    else this.#alternatives(path, oldObjects, newObjects, use);
  }

  #note(path, text) {
    this.breaks.push(`${path} ${text}`);
  }

  #values(path, old, now, use) {
    const { checker } = this;
    const outside = (a, b) => variants(a).filter((v) => !isObject(v) && !checker.isTypeAssignableTo(v, b));
    const list = (types) => types.map((t) => checker.typeToString(t)).join(', ');

    // A comparison with a value that an enum has lost does not compile either.
    const lost = outside(old, now).filter((v) => use === WRITE || v.isLiteral());
    if (lost.length > 0) this.#note(path, `can no longer be ${list(lost)}`);

    const gained = use === READ ? outside(now, old) : [];
    if (gained.length > 0) this.#note(path, `can now be ${list(gained)}`);
  }

  #alternatives(path, olds, news, use) {
    const fits = (old, now) => {
      const trial = new Comparison(this.program);
      trial.#seen = new Set(this.#seen);
      trial.#object(path, old, now, use);
      return trial.breaks.length === 0;
    };

    if (!olds.every((old) => news.some((now) => fits(old, now)))) this.#note(path, 'has lost one of its shapes');
    if (use === READ && !news.every((now) => olds.some((old) => fits(old, now)))) this.#note(path, 'has a new shape');
  }

  #object(path, old, now, use) {
    const pair = `${old.id} ${now.id} ${use}`;
    if (old === now || this.#seen.has(pair)) return;
    this.#seen.add(pair);

    // Arrays, promises and generators differ only in what they contain.
    if (old.objectFlags & ts.ObjectFlags.Reference && old.target === now.target) {
      const contents = this.checker.getTypeArguments(now);
      for (const [i, content] of this.checker.getTypeArguments(old).entries())
        this.compare(path, content, contents[i], use);
      return;
    }

    this.#members(path, old, now, use);
    this.#entries(path, old.getStringIndexType(), now.getStringIndexType(), use);
    for (const [i, call] of old.getCallSignatures().entries()) this.#call(path, call, now.getCallSignatures()[i], use);
    for (const [i, call] of old.getConstructSignatures().entries())
      this.#call(path, call, now.getConstructSignatures()[i], use);
  }

  #members(path, old, now, use) {
    const added = new Map(now.getProperties().map((member) => [member.name, member]));
    for (const member of old.getProperties()) {
      const today = added.get(member.name);
      added.delete(member.name);

      // The schema has `put?: never` for each method or parameter that a route lacks.
      const type = this.checker.getTypeOfSymbol(member);
      if (type.flags & ts.TypeFlags.Undefined && isOptional(member)) continue;

      const at = `${path}.${member.name}`;
      if (!today) this.#note(at, 'is gone');
      else this.compare(at, type, this.checker.getTypeOfSymbol(today), request.test(at) ? WRITE : use);
    }

    // This one only names types. Each operation that uses one says whether it is required.
    if (path === 'components.parameters') return;

    for (const member of added.values()) {
      if (use === WRITE && !isOptional(member)) this.#note(`${path}.${member.name}`, 'is new and required');
    }
  }

  #entries(path, old, now, use) {
    if (old && now) this.compare(`${path}[key]`, old, now, use);
    else if (old) this.#note(path, 'is no longer a map');
  }

  #call(path, old, now, use) {
    if (!now) return this.#note(path, 'can no longer be called');
    if (old.typeParameters) return; // surface.mjs lists its instances

    const [caller, callee] = use === READ ? [old, now] : [now, old];
    if (callee.minArgumentCount > caller.minArgumentCount) this.#note(path, 'needs more arguments');
    if (now.parameters.length < old.parameters.length) return this.#note(path, 'has fewer parameters');

    for (const [i, { name }] of old.parameters.entries()) {
      this.compare(
        `${path}(${name})`,
        old.getTypeParameterAtPosition(i),
        now.getTypeParameterAtPosition(i),
        use === READ ? WRITE : READ,
      );
    }
    this.compare(`${path}()`, old.getReturnType(), now.getReturnType(), use);
  }
}
