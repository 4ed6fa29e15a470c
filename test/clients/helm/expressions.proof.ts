// Compares template expressions with the output and errors of helm v4.2 (expressions.json).
import { describe, expect, it } from 'vitest';
import { loadChartFiles } from '#clients/helm/chart/chart.ts';
import { defaultCapabilitiesOf } from '#clients/helm/engine/capabilities.ts';
import { renderChart } from '#clients/helm/engine/render.ts';
import { baselineRelease } from '#releases/index.ts';
import expressions from './expressions.json' with { type: 'json' };

const files = {
  'Chart.yaml': 'apiVersion: v2\nname: c\nversion: 0.1.0\nappVersion: "2"\n',
  'values.yaml':
    'name: web\nnum: 3\nf: 1.5\nbig: 12345678\nt: true\ne: ""\nnil: ~\nl: [a, b, 3]\nm: {a: 1, b: {c: x}}\nobjs: [{name: a, v: 1}, {name: b}]\nsub: {x: 1}\n',
  'hello.txt': 'hello\nworld\n',
  'templates/_h.tpl':
    '{{ define "h" }}[{{ .x }}]{{ end }}{{ define "bad" }}{{ .Values.x.y.z }}{{ end }}{{ define "loop" }}{{ include "loop" . }}{{ end }}{{ define "deep" }}{{ template "deep" . }}{{ end }}{{ define "w" }}{{ fail "no way" }}{{ end }}',
};

/** Renders a chart with this expression as its template, and returns the output or the error message. */
function renderExpression(expression: string): string {
  const all = { ...files, 'templates/a.yaml': `a: |-\n  ${expression}\n` };
  const chart = loadChartFiles(Object.entries(all).map(([name, text]) => ({ name, data: Buffer.from(text) })));
  const release = { name: 'release-name', namespace: 'default', revision: 1, isInstall: true, isUpgrade: false };
  try {
    const { manifests } = renderChart(
      chart,
      {},
      {
        release,
        capabilities: defaultCapabilitiesOf(baselineRelease),
        log: () => {},
        now: () => Date.parse('2026-11-21T01:00:00Z'),
      },
    );
    return (manifests[0]?.text ?? '').replace(/^a: \|-\n( {2})?/, '').trimEnd();
  } catch (error) {
    return (error as Error).message;
  }
}

describe('templates', () => {
  it.each(expressions as [string, string][])('%s', (expression, expected) => {
    expect(renderExpression(expression)).toBe(expected.trimEnd());
  });

  it('a recursive template fails at the depth limit', () => {
    expect(renderExpression('{{ include "loop" . }}')).toContain(
      'rendering template has a nested reference name: loop: unable to execute template',
    );
    expect(renderExpression('{{ template "deep" . }}')).toBe(
      'c/templates/_h.tpl:1:162\n  executing "deep" at <{{template "deep" .}}>:\n    exceeded maximum template depth (100000)',
    );
  });

  it('reports TOML errors with their location', () => {
    expect(renderExpression('{{ fromToml "[a]\\nb = 0x1f\\nc = no" }}')).toBe('map[Error:toml: line 3: invalid value]');
    expect(renderExpression('{{ fromToml "a = [1 2]" }}')).toBe(
      `map[Error:toml: line 1: expected comma or end of structure]`,
    );
    expect(renderExpression('{{ (fromToml "a = 0x1f\\nb = 2026-01-02").a }}')).toBe('31');
  });

  it('random values differ on each call, and certificates are signed', () => {
    const words = renderExpression(
      '{{ randAlphaNum 12 }} {{ randAlphaNum 12 }} {{ uuidv4 }} {{ bcrypt "x" | trunc 7 }} {{ encryptAES "k" "v" | decryptAES "k" }}',
    ).split(' ');
    expect(new Set(words).size).toBe(5);
    expect(words.slice(3)).toEqual(['$2a$10$', 'v']);
    expect(
      renderExpression(
        '{{ $ca := genCA "yard" 9 }}{{ (genSignedCert "web" nil (list "web.yard") 9 $ca).Cert | trunc 27 }}',
      ),
    ).toBe('-----BEGIN CERTIFICATE-----');
  });
});
