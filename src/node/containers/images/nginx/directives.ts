// The known nginx directives, with their allowed contexts and argument counts.
import { isPatternError } from '#linux/shell/index.ts';
import { compilePcre, NginxConfigurationError, type NginxDirective } from './syntax.ts';

/** One-letter codes for the contexts: main, events, http, server, location, upstream, if. */
const contextCodes: Readonly<Record<string, string>> = {
  '': 'm',
  events: 'e',
  http: 'h',
  server: 's',
  location: 'l',
  upstream: 'u',
  if: 'i',
  limit_except: 'l',
};

/**
 * Each entry is `name contexts arity`. Arity `2` means two arguments, `1-` one or more, `12` one or two, and `f` an
 * on/off flag.
 */
const directiveSpecs = `
user m 12|worker_processes m 1|worker_rlimit_nofile m 1|worker_cpu_affinity m 1-|worker_priority m 1|pid m 1|daemon m f|master_process m f|load_module m 1|env m 1|pcre_jit m f|timer_resolution m 1|working_directory m 1|lock_file m 1
events m 0{|http m 0{|stream m 0{|mail m 0{|error_log mhsl 1-|include mehsliu 1
worker_connections e 1|use e 1|multi_accept e f|accept_mutex e f|accept_mutex_delay e 1|debug_connection e 1
server h 0{|upstream h 1{|location sl 12{|if sl 1-{|types hsl 0{|map h 2{|geo h 12{|split_clients h 2{|limit_except l 1-{
listen s 1-|server_name s 1-|root hsli 1|alias l 1|index hsl 1-|try_files sl 2-|error_page hsli 2-|return sli 12|rewrite sli 23|set sli 2|break sli 0|internal l 0|autoindex hsl f|default_type hsl 1
access_log hsli 1-|log_format h 2-|log_not_found hsl f|rewrite_log hsli f|server_tokens hsl 1|add_header hsli 23-|add_trailer hsli 23|expires hsli 12|etag hsl f|charset hsli 1
sendfile hsli f|tcp_nopush hsl f|tcp_nodelay hsl f|keepalive_timeout hslu 12|keepalive_requests hslu 1|client_max_body_size hsl 1|client_body_timeout hsl 1|client_header_timeout hs 1|client_body_buffer_size hsl 1|client_header_buffer_size hs 1|large_client_header_buffers hs 2|send_timeout hsl 1|reset_timedout_connection hsl f|types_hash_max_size hsl 1|types_hash_bucket_size hsl 1|server_names_hash_bucket_size h 1|server_names_hash_max_size h 1|variables_hash_max_size h 1|variables_hash_bucket_size h 1|map_hash_bucket_size h 1|map_hash_max_size h 1|port_in_redirect hsl f|absolute_redirect hsl f|server_name_in_redirect hsl f|merge_slashes hs f|underscores_in_headers hs f|ignore_invalid_headers hs f|resolver hslu 1-|resolver_timeout hslu 1
proxy_pass li 1|proxy_set_header hsl 2|proxy_hide_header hsl 1|proxy_pass_header hsl 1|proxy_redirect hsl 12|proxy_http_version hsl 1|proxy_connect_timeout hsl 1|proxy_read_timeout hsl 1|proxy_send_timeout hsl 1|proxy_buffering hsl f|proxy_buffers hsl 2|proxy_buffer_size hsl 1|proxy_busy_buffers_size hsl 1|proxy_request_buffering hsl f|proxy_next_upstream hsl 1-|proxy_intercept_errors hsl f|proxy_cache hsl 1|proxy_cache_path h 2-|proxy_cache_valid hsl 1-|proxy_cache_bypass hsl 1-|proxy_no_cache hsl 1-|proxy_ssl_verify hsl f|proxy_ssl_server_name hsl f|proxy_ssl_name hsl 1|proxy_method hsl 1|proxy_bind hsl 12
fastcgi_pass li 1|fastcgi_param hsl 23|fastcgi_index hsl 1|fastcgi_split_path_info hsl 1|uwsgi_pass li 1|scgi_pass li 1|grpc_pass li 1|stub_status sl 01|empty_gif l 0
least_conn u 0|ip_hash u 0|hash u 12|random u 012|keepalive u 12|zone u 12
allow hsl 1|deny hsl 1|satisfy hsl 1|auth_basic hsl 1|auth_basic_user_file hsl 1|auth_request hsl 1|limit_req hsl 1-|limit_req_zone h 3-|limit_req_status hsl 1|limit_rate hsli 1|limit_conn hsl 2|limit_conn_zone h 2|set_real_ip_from hsl 1|real_ip_header hsl 1|real_ip_recursive hsl f
gzip hsli f|gzip_types hsl 1-|gzip_min_length hsl 1|gzip_comp_level hsl 1|gzip_vary hsl f|gzip_proxied hsl 1-|gzip_disable hsl 1-|gzip_buffers hsl 2|gzip_http_version hsl 1|gzip_static hsl 1
ssl_certificate hs 1|ssl_certificate_key hs 1|ssl_protocols hs 1-|ssl_ciphers hs 1|ssl_prefer_server_ciphers hs f|ssl_session_cache hs 12|ssl_session_timeout hs 1|ssl_session_tickets hs f|ssl_dhparam hs 1|ssl_client_certificate hs 1|ssl_verify_client hs 1|ssl_verify_depth hs 1|ssl_stapling hs f|ssl_stapling_verify hs f|ssl_trusted_certificate hs 1|ssl_password_file hs 1|ssl_ecdh_curve hs 1|http2 hs f|http3 hs f`;

interface DirectiveSpec {
  places: string;
  words: string;
  hasBlock: boolean;
}

let table: ReadonlyMap<string, DirectiveSpec> | undefined;
const getDirectiveTable = (): ReadonlyMap<string, DirectiveSpec> =>
  (table ??= new Map(
    directiveSpecs
      .trim()
      .split(/[|\n]/)
      .map((each) => each.split(' ') as [string, string, string])
      .map(([name, places, words]) => [name, { places, words: words.replace('{', ''), hasBlock: words.endsWith('{') }]),
  ));

/** Matches other module directives, which are accepted without validation. */
const uncheckedDirectives =
  /^(proxy|fastcgi|uwsgi|scgi|grpc|memcached|ssl|gzip|gunzip|sub_filter|ssi|dav|mp4|flv|image_filter|xslt|perl|open_file_cache|output_buffers|postpone|lingering|msie|aio|directio|read_ahead|client_body|userid|mirror|slice|secure_link|http2|http3|quic|js|random_index|autoindex|charset|addition|add_before|add_after|browser|ancient|modern|status|health|thread_pool|google_perftools|worker|connection_pool|request_pool|chunked|disable_symlinks|early_hints|max_ranges|override|recursive|referer|valid_referers|source|state|queue|sticky|ntlm|geoip|limit)(_|$)/;

function matchesArity(words: string, count: number): boolean {
  if (words === 'f') return count === 1;
  if (words.endsWith('-')) return count >= Number(words[0]);
  return words.includes(String(count));
}

/** Returns the regular expressions in a directive's arguments. */
function patternsIn({ name, args }: NginxDirective): string[] {
  if (name === 'server_name') return args.filter((each) => each.startsWith('~')).map((each) => each.slice(1));
  if (name === 'rewrite') return args.slice(0, 1);
  return name === 'location' && args[0]?.startsWith('~') && args.length === 2 ? args.slice(1) : [];
}

function checkPatterns(directive: NginxDirective): void {
  for (const pattern of patternsIn(directive)) {
    try {
      compilePcre(pattern);
    } catch (error) {
      if (!isPatternError(error)) throw error;
      throw new NginxConfigurationError(`pcre2_compile() failed: ${error.message} in "${pattern}"`, directive);
    }
  }
}

/** Validates a directive in its context, and throws nginx's error if it is invalid. */
export function validateDirective(directive: NginxDirective, within: string, hasBlock: boolean): void {
  const { name, args } = directive;
  const place = contextCodes[within];
  const found = getDirectiveTable().get(name);

  // Skip `server` in an upstream and the blocks of other modules, which have a different syntax.
  if (place === undefined || (within === 'upstream' && name === 'server')) return;
  if (!found) {
    if (uncheckedDirectives.test(name)) return;
    throw new NginxConfigurationError(`unknown directive "${name}"`, directive);
  }

  if (!found.places.includes(place))
    throw new NginxConfigurationError(`"${name}" directive is not allowed here`, directive);
  if (found.hasBlock && !hasBlock)
    throw new NginxConfigurationError(`directive "${name}" has no opening "{"`, directive);
  if (!found.hasBlock && hasBlock)
    throw new NginxConfigurationError(`directive "${name}" is not terminated by ";"`, directive);
  if (!matchesArity(found.words, args.length))
    throw new NginxConfigurationError(`invalid number of arguments in "${name}" directive`, directive);
  if (found.words === 'f' && args[0] !== 'on' && args[0] !== 'off')
    throw new NginxConfigurationError(
      `invalid value "${args[0]}" in "${name}" directive, it must be "on" or "off"`,
      directive,
    );

  const protocol =
    name === 'ssl_protocols' ? args.find((word) => !/^(SSLv[23]|TLSv1(\.[123])?)$/i.test(word)) : undefined;
  if (protocol !== undefined) throw new NginxConfigurationError(`invalid value "${protocol}"`, directive);

  checkPatterns(directive);
}
