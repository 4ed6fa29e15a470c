# Scripts with the output of CPython 3.11 and PyYAML 6. `error` is the last line of standard error.
- name: reads JSON from standard input
  script: |
    import json, sys
    d = json.load(sys.stdin)
    print(d['items'][0]['spec'], d.get('kind'), d['items'][0]['spec'].get('x', 5))
    print(next((c['name'] for i in d['items'] for c in i['spec']['containers'] if 'ports' not in c), None))
    print(sorted(d['items'], key=lambda i: i['metadata']['name'])[0]['metadata'], max(d['items'], key=lambda i: i['spec']['replicas'])['spec'])
    print(json.dumps(d['items'][0]['metadata'], indent=2, sort_keys=True), json.dumps([1.5, None, True, (), {}], separators=(',', ':')))
    print({i['metadata']['name']: len(i['spec']['containers']) for i in d['items']})
    sys.exit(0 if any(p.get('containerPort') == 81 for c in d['items'][0]['spec']['containers'] for p in c.get('ports', [])) else 3)
  input: '{"items":[{"metadata":{"name":"b","labels":{"app":"x","2":"é"}},"spec":{"replicas":2,"ratio":1.0,"x":null,"containers":[{"name":"c","ports":[{"containerPort":80}]},{"name":"d"}]}},{"metadata":{"name":"a"},"spec":{"replicas":3,"containers":[]}}]}'
  stdout: |
    {'replicas': 2, 'ratio': 1.0, 'x': None, 'containers': [{'name': 'c', 'ports': [{'containerPort': 80}]}, {'name': 'd'}]} None None
    d
    {'name': 'a'} {'replicas': 3, 'containers': []}
    {
      "labels": {
        "2": "\u00e9",
        "app": "x"
      },
      "name": "b"
    } [1.5,null,true,[],{}]
    {'b': 2, 'a': 0}
  status: 3
- name: reports invalid JSON
  script: |
    import json, sys
    for text in ['', '{"a" 1}', '[1,]', '{"a": 1,}', '1 2', '\n["a']:
        try: json.loads(text)
        except json.JSONDecodeError as e: print(e)
    json.load(sys.stdin)
  input: No resources found
  stdout: |
    Expecting value: line 1 column 1 (char 0)
    Expecting ':' delimiter: line 1 column 6 (char 5)
    Expecting value: line 1 column 4 (char 3)
    Expecting property name enclosed in double quotes: line 1 column 9 (char 8)
    Extra data: line 1 column 3 (char 2)
    Unterminated string starting at: line 2 column 2 (char 2)
  error: 'json.decoder.JSONDecodeError: Expecting value: line 1 column 1 (char 0)'
  status: 1
- name: does not catch SystemExit as an Exception
  script: |
    import sys
    try:
        try: sys.exit(0)
        except Exception: print('wrong')
        finally: print('cleanup')
    except SystemExit as e:
        print(e.code)
    try: {}['a']
    except LookupError as e: print(repr(e), e, type(e).__name__)
    else: print('wrong')
    sys.exit('failed')
  stdout: |
    cleanup
    0
    KeyError('a') 'a' KeyError
  error: failed
  status: 1
- name: loads and dumps YAML
  script: |
    import sys, yaml
    docs = [d for d in yaml.safe_load_all(sys.stdin) if d]
    print(docs)
    print(yaml.safe_dump(docs[0]), end='')
    print(yaml.dump_all([{'b': ['1', 'yes', '', 'a: b', [], {}], 'a': None}, {'k': [[1, 2]]}], sort_keys=False))
    try: yaml.safe_load('a: b\n c: [')
    except yaml.YAMLError: print('invalid')
    print(yaml.safe_load(''))
  input: |
    kind: Pod
    base: &b {y: n, mode: 0644, tls: on, v: "1", f: 1.5, cpu: 1e3}
    spec:
      <<: *b
      c:
      - name: a
        args: [x, ~]
    ---
    ---
    text: |
      a
      b
  stdout: |
    [{'kind': 'Pod', 'base': {'y': 'n', 'mode': 420, 'tls': True, 'v': '1', 'f': 1.5, 'cpu': '1e3'}, 'spec': {'y': 'n', 'mode': 420, 'tls': True, 'v': '1', 'f': 1.5, 'cpu': '1e3', 'c': [{'name': 'a', 'args': ['x', None]}]}}, {'text': 'a\nb\n'}]
    base:
      cpu: 1e3
      f: 1.5
      mode: 420
      tls: true
      v: '1'
      y: n
    kind: Pod
    spec:
      c:
      - args:
        - x
        - null
        name: a
      cpu: 1e3
      f: 1.5
      mode: 420
      tls: true
      v: '1'
      y: n
    b:
    - '1'
    - 'yes'
    - ''
    - 'a: b'
    - []
    - {}
    a: null
    ---
    k:
    - - 1
      - 2

    invalid
    None
  status: 0
- name: has sets, tuples as keys and unpacking
  script: |
    a, *b, c = range(5)
    s = {'get', 'list'}
    print(a, b, c, s <= {'get', 'list', 'watch'}, s == set(['list', 'get']), sorted(s | {'x'}), s - {'get'}, s.issubset(x for x in ['get']))
    d = {(1, 'a'): 1, 1: 'int'}
    d[(1, 'a')] += 1; d[1.0] = 'float'
    del d[True]
    print(d, {**d, 'z': None}, dict(a=1) | {'b': 2}, [*b, *'xy'], dict(zip('ab', (1, 2))), list(enumerate('a', 1)))
    print(b[::-1], 'kubectl'[1:-1:2], (1, 2, 3)[-2:], 1 < 2 <= 2, None is None, isinstance(True, int), type({}) == dict, type(None))
    if (n := len(b)) > 2: print(n, min([], default=None), sum(x / 2 for x in b), list(map(str.upper, 'ab')), divmod(-7, 2))
  stdout: |
    0 [1, 2, 3] 4 True True ['get', 'list', 'x'] {'list'} False
    {(1, 'a'): 2} {(1, 'a'): 2, 'z': None} {'a': 1, 'b': 2} [1, 2, 3, 'x', 'y'] {'a': 1, 'b': 2} [(1, 'a')]
    [3, 2, 1] uet (2, 3) True True True True <class 'NoneType'>
    3 None 3.0 ['A', 'B'] (-4, 1)
  status: 0
- name: formats text
  script: |
    n = 3.14159
    print(f'{n:.2f}|{n=:.1f}|{1234567:,}|{"a":*^5}|{-5:04d}|{255:x}|{0.256:.1%}|{"s"!r:>{2 + 3}}|{{}}|{n != 1}')
    print('%s=%5.1f %-4d| %03d %r %%' % ('a', 2.25, 7, 5, 'q'), '%(k)s' % {'k': 1}, '{1}{0}{x!r}'.format('a', 'b', x='c'))
    print(round(2.5), round(0.125, 2), 1e16, 1e-5, 7 / 2, int('0x1f', 16), int(' -12 '), float('1e3'), hex(255), b'a\n'.decode(), 'é'.encode())
    print('a b  c '.split(None, 1), 'a.b.c'.rsplit('.', 1), 'k=v=w'.partition('='), 'aaa'.replace('a', 'b', 2), '100Mi'.rstrip('Mi'), 'a\r\n\nb'.splitlines(), ''.splitlines())
    ','.join([1])
  stdout: |
    3.14|n=3.1|1,234,567|**a**|-005|ff|25.6%|  's'|{}|True
    a=  2.2 7   | 005 'q' % 1 ba'c'
    2 0.12 1e+16 1e-05 3.5 31 -12 1000.0 0xff a
     b'\xc3\xa9'
    ['a', 'b  c '] ['a.b', 'c'] ('k', '=', 'v=w') bba 100 ['a', '', 'b'] []
  error: 'TypeError: sequence item 0: expected str instance, int found'
  status: 1
- name: has functions, classes and generators
  script: |
    def f(a, b=None, *rest, key=1, **more): return a, b, rest, key, more
    print(f(None), f(1, 2, 3, x=4, key=5), f(*[1, 2], **{'key': 0}))
    def walk(node):
        yield node['n']
        for child in node.get('c', []):
            for n in walk(child): yield n
    print(list(walk({'n': 1, 'c': [{'n': 2, 'c': [{'n': 3}]}]})))
    def counter():
        n = 0
        def step():
            nonlocal n
            n += 1
            return n
        return step
    c = counter(); c(); print(c())
    class Failure(ValueError):
        def __init__(self, why):
            super().__init__('failed: ' + why)
    class Pod:
        def __init__(self, name): self.name = name
        @property
        def upper(self): return self.name.upper()
        def __str__(self): return 'pod/' + self.name
    print(Pod('a'), f'{Pod("b")}', Pod('c').upper)
    for i in range(2):
        if i > 5: break
    else: print('no break')
    try: raise Failure('x')
    except ValueError as e: print(e)
    assert c() == 0, 'not zero'
  stdout: |
    (None, None, (), 1, {}) (1, 2, (3,), 5, {'x': 4}) (1, 2, (), 0, {})
    [1, 2, 3]
    2
    pod/a pod/b C
    no break
    failed: x
  error: 'AssertionError: not zero'
  status: 1
- name: reads and writes files
  script: |
    import os, sys
    from pathlib import Path
    with open('notes.txt', 'w') as f, open('other.txt', 'w') as g:
        print('kind: Pod', file=f); f.write('name: a\n')
    for line in open('notes.txt'): print(line.split(':', 1))
    print(os.path.exists('notes.txt'), os.path.splitext('a/b.yaml'), os.path.join('/a', 'b'), (Path('.') / 'notes.txt').read_text())
    print(input(), [line.strip() for line in sys.stdin])
    open('missing.txt')
  input: |-
    one
    two
    three
  stdout: |
    ['kind', ' Pod\n']
    ['name', ' a\n']
    True ('a/b', '.yaml') /a/b kind: Pod
    name: a

    one ['two', 'three']
  error: 'FileNotFoundError: [Errno 2] No such file or directory: ''missing.txt'''
  status: 1
- name: has regular expressions
  script: |
    import re
    m = re.search(r'(?P<n>\d+)(Mi|Gi)?$', 'memory: 128Mi\n')
    print(m.group(), m['n'], m.groups(), m.span(), re.match('b', 'ab'), bool(re.fullmatch('a|ab', 'ab')))
    print(re.findall(r'(\w)=(\d)', 'a=1 b=2'), re.split(r'\s*,\s*', 'a , b,c'), re.findall('^a.', 'ab\nAc', re.M | re.I))
    print(re.sub(r'(\w+):(\w+)', r'\2@\1', 'a:b c:d'), re.compile(r'\d').sub(lambda m: str(int(m.group()) * 2), '1 2', count=1), re.search('a.b', 'a\nb'))
  stdout: |
    128Mi 128 ('128', 'Mi') (8, 13) None True
    [('a', '1'), ('b', '2')] ['a', 'b', 'c'] ['ab', 'Ac']
    b@a d@c 2 2 None
  status: 0
- name: runs other programs
  script: |
    import base64, hashlib, subprocess
    from collections import Counter, defaultdict
    r = subprocess.run(['tr', 'a', 'b'], input='aa', capture_output=True, text=True)
    print(r.returncode, r.stdout, subprocess.check_output('echo $((1 + 2))', shell=True).strip())
    print(base64.b64decode('c2VjcmV0').decode(), base64.b64encode(b'a'), hashlib.sha256(b'').hexdigest()[:8])
    d = defaultdict(list); d['a'].append(1)
    print(dict(d), Counter('abb').most_common(1))
    subprocess.run(['false'], check=True)
  stdout: |
    0 bb b'3'
    secret b'YQ==' e3b0c442
    {'a': [1]} [('b', 2)]
  error: 'subprocess.CalledProcessError: Command ''[''false'']'' returned non-zero exit status 1.'
  status: 1
- name: reports type errors
  script: |
    for f in [lambda: None['a'], lambda: [1]['a'], lambda: 'a' + 1, lambda: len(5), lambda: 'a' in None, lambda: 1 < 'a', lambda: int(None), lambda: None.get('a'), lambda: [][0], lambda: {[]: 1}, lambda: 1 / 0, lambda: (lambda: 0)(1)]:
        try: f()
        except Exception as e: print(type(e).__name__, str(e).replace('<lambda>.<locals>.', ''))
    def forever(): return forever()
    forever()
  stdout: |
    TypeError 'NoneType' object is not subscriptable
    TypeError list indices must be integers or slices, not str
    TypeError can only concatenate str (not "int") to str
    TypeError object of type 'int' has no len()
    TypeError argument of type 'NoneType' is not iterable
    TypeError '<' not supported between instances of 'int' and 'str'
    TypeError int() argument must be a string, a bytes-like object or a real number, not 'NoneType'
    AttributeError 'NoneType' object has no attribute 'get'
    IndexError list index out of range
    TypeError unhashable type: 'list'
    ZeroDivisionError division by zero
    TypeError <lambda>() takes 0 positional arguments but 1 was given
  error: 'RecursionError: maximum recursion depth exceeded'
  status: 1
