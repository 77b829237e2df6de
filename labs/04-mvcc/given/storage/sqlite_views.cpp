// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/sqlite_views.hpp>

namespace patina::storage {

namespace detail {

// Returns an SQL expression for the value of a hexadecimal digit plus 1, so 'A' gives 11.
std::string sql_digit(const std::string& digit) {
  return "instr('0123456789ABCDEF'," + digit + ")";
}

// Returns SQL that decodes a key. An encoded key consists of groups of 8 bytes, each followed by a
// marker byte. The last marker's last hex digit tells how much of the last group is padding.
std::string sql_key(const std::string& bytes) {
  return "(WITH RECURSIVE g(i,t) AS (SELECT 0,x'' UNION ALL SELECT i+1,CAST(t||substr(" + bytes +
         ",9*i+1,8) AS BLOB) FROM g WHERE 9*i<length(" + bytes + ")) SELECT substr(t,1,8*i-16+" +
         sql_digit("substr(hex(" + bytes + "),-1)") + ") FROM g WHERE 9*i=length(" + bytes + "))";
}

// Returns SQL that decodes a timestamp, which is stored as 8 bytes with all bits inverted.
std::string sql_timestamp(const std::string& bytes) {
  return "(WITH RECURSIVE g(i,n) AS (SELECT 1,0 UNION ALL SELECT i+1,n<<4|16-" +
         sql_digit("substr(hex(" + bytes + "),i,1)") +
         " FROM g WHERE i<17) SELECT n FROM g WHERE i=17)";
}

// Returns SQL that decodes consecutive numbers, as ByteWriter writes them, into a JSON array. Each
// element is a pair: the number, and the offset in bytes at which the number ends.
std::string sql_numbers(const std::string& hex) {
  return "(WITH RECURSIVE g(i,n,s) AS (SELECT 1,0,0 UNION ALL SELECT i+2,n*(s>0)|(((" +
         sql_digit("substr(" + hex + ",i,1)") + "-1&7)*16+" +
         sql_digit("substr(" + hex + ",i+1,1)") + "-1)<<s),(s+7)*(substr(" + hex +
         ",i,1)>'7') FROM g WHERE i<length(" + hex +
         ")) SELECT json_group_array(json_array(n,i/2)) FROM g WHERE i>1 AND s=0)";
}
std::string sql_number(int nth) { return "json_extract(f,'$[" + std::to_string(nth) + "][0]')"; }
std::string sql_end_of(int nth) { return "json_extract(f,'$[" + std::to_string(nth) + "][1]')"; }

// Returns SQL for the value of a put. Field number `nth` says whether the value is stored inline in
// `v`, after its size. Otherwise the value has a row of its own in cf_default.
std::string sql_value(int nth) {
  return "CAST(CASE WHEN kind<>'put' THEN NULL WHEN " + sql_number(nth) + " THEN substr(v," +
         sql_end_of(nth + 1) + "+1," + sql_number(nth + 1) +
         ") ELSE (SELECT v FROM cf_default d WHERE d.k>p AND "
         "d.k<CAST(p||x'FFFFFFFFFFFFFFFFFF' AS BLOB) AND "
         "hex(substr(d.k,-8))=printf('%016X',~start)) END AS TEXT)";
}

// A record's fields are: kind, start, a flag for an inline value, the value's size, and the value.
std::string sql_of_versions(bool has_young_table) {
  const std::string rows = has_young_table
                               ? "(SELECT * FROM cf_young UNION ALL SELECT * FROM cf_write "
                                 "WHERE k NOT IN (SELECT k FROM cf_young) ORDER BY k)"
                               : "cf_write";
  return "CREATE VIEW versions AS SELECT CAST(key AS TEXT) AS key,at,kind," + sql_value(2) +
         " AS value,start,strftime('%Y-%m-%d %H:%M:%f',(at>>18)/1000.0,'unixepoch') AS time,"
         "hex(coalesce(key,p)) AS key_hex FROM (SELECT *," +
         sql_key("p") + " AS key," + sql_timestamp("substr(k,-8)") + " AS at,CASE " +
         sql_number(0) + " WHEN 0 THEN 'put' WHEN 1 THEN 'erase' ELSE 'rollback' END AS kind," +
         sql_number(1) + " AS start FROM (SELECT k,v,substr(k,1,length(k)-8) AS p," +
         sql_numbers("h") + " AS f FROM (SELECT *,hex(substr(v,1,14)) AS h FROM " + rows + ")))";
}

// A lock's fields are: kind, the primary key's size, the primary key, start, time to live,
// min_commit, a flag for an inline value, the value's size, and the value.
std::string sql_of_locks() {
  return "CREATE VIEW locks AS SELECT CAST(key AS TEXT) AS key,kind," + sql_value(3) +
         " AS value,CAST(primary_key AS TEXT) AS primary_key,start,ttl_ms,min_commit,"
         "hex(coalesce(key,p)) AS key_hex FROM (SELECT *," +
         sql_key("p") + " AS key," + sql_number(0) + " AS start," + sql_number(1) + " AS ttl_ms," +
         sql_number(2) + " AS min_commit FROM (SELECT *," + sql_numbers("hex(substr(v,1,35))") +
         " AS f FROM (SELECT p,kind,substr(v," + sql_end_of(1) + "+1," + sql_number(1) +
         ") AS primary_key,substr(v," + sql_end_of(1) + "+1+" + sql_number(1) +
         ") AS v FROM (SELECT k AS p,v,CASE hex(substr(v,1,1)) WHEN '00' THEN 'put' ELSE 'erase' "
         "END AS kind," +
         sql_numbers("hex(substr(v,1,5))") + " AS f FROM cf_lock))))";
}

}  // namespace detail

std::array<std::pair<std::string, std::string>, 2> sql_of_views(bool has_young_table) {
  return {
      {{"versions", detail::sql_of_versions(has_young_table)}, {"locks", detail::sql_of_locks()}}};
}

}  // namespace patina::storage
