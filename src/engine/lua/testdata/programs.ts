// Scripts for comparing the evaluator with a real server: written ones are wrapped, random ones are drawn.

/** A script that gives all the values or the error of a body as one text, with keys sorted. */
export const shown = (body: string): string =>
  [
    'local function show(v)',
    "if type(v) == 'string' then return string.format('%q', v) end",
    "if type(v) == 'number' then return v ~= v and 'nan' or string.format('%.17g', v) end",
    "if type(v) ~= 'table' then return type(v) == 'function' and 'function' or tostring(v) end",
    "local r = {} for k, x in pairs(v) do r[#r + 1] = show(k) .. '=' .. show(x) end",
    "table.sort(r) return '{' .. table.concat(r, ' ') .. '}' end",
    "local function all(ok, ...) local r = {...} for i = 1, select('#', ...) do r[i] = show(r[i]) end",
    "return tostring(ok) .. ': ' .. table.concat(r, ', ') end",
    `return all(xpcall(function() ${body} end, function(e) return e end))`,
  ].join(' ');

class Author {
  private state: number;
  constructor(seed: number) {
    this.state = Math.imul(seed, 0x9e3779b1) >>> 0;
  }

  below(count: number): number {
    this.state = (Math.imul(this.state, 1664525) + 1013904223) >>> 0;
    return Math.floor((this.state / 0x100000000) * count);
  }

  /** One of the forms, with each $X in it replaced by a random part of that kind. */
  write(kind: string, depth: number): string {
    const forms = grammar[depth <= 0 && `${kind}0` in grammar ? `${kind}0` : kind] ?? [];
    const form = forms[this.below(forms.length)] ?? '';
    return form.replace(/\$([A-Z])/g, (_, part: string) => this.write(part, depth - 1));
  }
}

const words = (text: string) => text.split(/\s*¦\s*/);

/** N number, S string, B condition, V any value, P pattern, F format, T statement, R result. */
const grammar: Readonly<Record<string, readonly string[]>> = {
  N0: words('a ¦ b ¦ 1 ¦ 2 ¦ 3 ¦ (-7) ¦ 0.1 ¦ 2.5 ¦ 255 ¦ 1766624400123 ¦ 1e-7 ¦ #s ¦ #t'),
  N: words(`$N + $N ¦ $N - $N ¦ $N * $N ¦ ($N) / 7 ¦ ($N) % 5 ¦ ($N) ¦ math.floor($N) ¦ math.max($N, $N) ¦ #($S)
    ¦ bit.bxor($N, $N) ¦ ($B and $N or $N) ¦ select('#', $V, f($V)) ¦ (f($N)) ¦ (tonumber($S) or 4) ¦ $I`),
  I: words('-9 ¦ -2 ¦ -1 ¦ 0 ¦ 1 ¦ 2 ¦ 3 ¦ 9'.replace(/-\d/g, '($&)')),
  S0: words(`s ¦ '' ¦ 'ab ab' ¦ 'a(b)c,12' ¦ '0x1F' ¦ ' 12.5 ' ¦ 'Ab\\0\\200'`),
  S: words(`$S .. $S ¦ tostring($N) ¦ ($S):sub($I, $I) ¦ ($S):upper() ¦ (($S):gsub('$P', '<%0>', 3))
    ¦ string.format('$F', $N) ¦ table.concat(t, ',') ¦ cjson.encode({$N, $S}) ¦ cmsgpack.pack($N, {$S})
    ¦ struct.pack('>i4d', $I, $N) ¦ tostring(($S):match('$P'))`),
  B: words('$N < $N ¦ $N >= $N ¦ $S == $S ¦ $S <= $S ¦ not ($V) ¦ ($V) ~= ($V)'),
  V0: words('nil ¦ true ¦ false ¦ a ¦ s'),
  V: words('$N ¦ $S ¦ $B ¦ nil ¦ t[$I] ¦ f($V) ¦ (f($V, $V))'),
  P0: words('a ¦ b ¦ . ¦ %a ¦ %d ¦ %W ¦ [a-c1] ¦ [^%s,]'),
  P: words('$P$P ¦ $P$P ¦ $C* ¦ $C+ ¦ $C- ¦ $C? ¦ ($P) ¦ () ¦ %b() ¦ %f[%w] ¦ ^$P ¦ $P$ ¦ $C'),
  C: words('a ¦ b ¦ . ¦ %a ¦ %d ¦ %p ¦ [a-c1] ¦ [^%s,]'),
  F: words('%d ¦ %5.2f ¦ %g ¦ %.17g ¦ %e ¦ %-8.3g ¦ %+.0f ¦ %08d ¦ %s ¦ %#.3G'),
  T0: words('a = $N ¦ b = $N ¦ t[#t + 1] = $N'),
  T: words(`$T; $T ¦ $T; $T ¦ a, b = $N, $N ¦ s = ($S):sub(1, 40) ¦ local a = $N; $T ¦ table.insert(t, 1, $N)
    ¦ if $B then $T elseif $B then $T else $T end ¦ for b = $I, 2 do $T end ¦ table.remove(t) ¦ table.sort(t)
    ¦ for _, a in ipairs({$N, $N}) do $T; if $B then break end end ¦ repeat $T until true
    ¦ local function g(b, ...) $T; return b, ... end; a = g($N, $V) ¦ pcall(function() $T; error('x') end)`),
  R: words("$V, $V ¦ ($S):find('$P', $I) ¦ ($S):gsub('$P', '%1') ¦ ($S):match('$P') ¦ cjson.decode($S) ¦ $N"),
};

export function randomProgram(seed: number): string {
  const author = new Author(seed);
  const start = "local a, b, s, t = 1, 2.5, 'a1 b', {3, 1} local function f(...) return ... end";
  return `${start} ${author.write('T', 4)}; ${author.write('T', 4)}; return a, b, s, t, ${author.write('R', 4)}`;
}
