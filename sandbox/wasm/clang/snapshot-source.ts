/**
 * What clang works through before it is paused (`snapshot.ts`): what most programs make it read from the precompiled
 * header, or instantiate. None of it is used, so none of it is in a program.
 *
 * clang instantiates functions at once only if they are constexpr or return `auto`. Others wait for the end of the
 * source, where each program would pay for them: those belong in `include/precompiled.h`. A test holds what an empty
 * program costs.
 */

/** The name of this source, and of the file that holds the contestant's. */
export const MAIN = "ahead.cc";
export const UNIT = "ahead.cc";

export const SNAPSHOT_SOURCE = `#pragma clang diagnostic push
#pragma clang diagnostic ignored "-Weverything"
namespace __dikast_ahead {
using namespace std;
using _Long = long long;

template <class _Value> auto __elements(_Value __x) {
  vector<_Value> __a, __b(1), __c(1, __x), __d = __c, __e = {__x};
  __a.push_back(__x), __a.push_back(std::move(__x)), __a.emplace_back(__x), __a.pop_back();
  __a.resize(1), __a.resize(1, __x), __a.assign(1, __x), __a.clear();
  __a = __b, __a = std::move(__c);
  for (auto& __each : __a) __each = __a.empty() ? __a.back() : __a[__a.size()];
}

template <class _Value> auto __ordered(_Value __x) {
  __elements(__x);
  vector<_Value> __a;
  sort(__a.begin(), __a.end()), sort(__a.data(), __a.data()), reverse(__a.begin(), __a.end());
  __a.erase(unique(__a.begin(), __a.end()), __a.end());
  __a.resize(upper_bound(__a.begin(), __a.end(), __x) - lower_bound(__a.begin(), __a.end(), __x));
  swap(__x, __a[0]), __x = min(__x, max(__x, __x));
}

template <class _Map> auto __mapped(_Map& __map, typename _Map::key_type __key = {}) {
  __map[__key] = __map[std::move(__key)] + __map.count(__key) + (__map.find(__key) != __map.end());
  for (auto [__first, __second] : __map) __second++;
  for (auto& [__first, __second] : __map) __second++;
}

template <class _Number> auto __numbers(_Number __x) {
  __ordered(__x);
  vector<_Number> __a;
  sort(__a.rbegin(), __a.rend()), sort(__a.begin(), __a.end(), greater<_Number>()), fill(__a.begin(), __a.end(), 0);
  __x = *max_element(__a.begin(), __a.end()) + *min_element(__a.begin(), __a.end()) + min({__x}) + max({__x}) + abs(__x);
  cin >> __x, cout << __x;
  __elements(__a);
  pair<_Number, _Number> __pair = {__x, __x};
  __pair = {__x, __x}, __pair = make_pair(__x, __x);
  __ordered(__pair);
  __x += sizeof(priority_queue<_Number>);
  set<_Number> __set;
  __set.insert(__x), __set.erase(__x);
  queue<_Number> __queue;
  __queue.push(__x), __queue.pop();
  map<_Number, _Number> __map;
  __mapped(__map);
}

inline void __usual(string __s, double __x) {
  __numbers<int>(0), __numbers<_Long>(0);
  __ordered(__s), __elements(__x), __elements('c'), __elements(vector<pair<int, int>>());
  vector<bool> __bits(1), __others(1, false);
  __bits[0] = __others[0];
  string __t(1, 'c'), __u = "text";
  __t = __s.substr(0, 1) + __s + "text" + 'c', __t += __s, __t += 'c', __t += "text", __t = "text", __t = __s;
  if (__t == __s || __t == "text" || __t < __s) reverse(__s.begin(), __s.end()), sort(__s.begin(), __s.end());
  ios::sync_with_stdio(false), cin.tie(nullptr);
  getline(cin >> __s >> __x, __s);
  cout << fixed << setprecision(1) << sqrt(__x) + pow(__x, 2) << __s << "text" << '\\n' << endl;
}

// At the end of each source clang reads the members of classes with virtual functions or delegating constructors. \
So does this builtin.
int __ignore(...);
template <class... _Classes> auto __members() { (__builtin_dump_struct(static_cast<_Classes*>(nullptr), __ignore), ...); }
template <class _Char> auto __codes() {
  __members<__codecvt_utf8<_Char>, __codecvt_utf16<_Char, false>, __codecvt_utf16<_Char, true>, __codecvt_utf8_utf16<_Char>>();
}
inline void __classes() {
  __codes<wchar_t>(), __codes<char16_t>(), __codes<char32_t>();
  __members<bad_exception, bad_array_new_length, bad_any_cast, domain_error, invalid_argument, length_error, out_of_range,
    range_error, overflow_error, underflow_error, format_error, type_info, bad_optional_access, bad_weak_ptr, bad_function_call,
    bad_variant_access, future_error, ios_base::failure, __shared_weak_count, __assoc_sub_state, ctype<wchar_t>,
    codecvt<char, char, mbstate_t>, __narrow_to_utf8<16>, __narrow_to_utf8<32>, __widen_from_utf8<16>, __widen_from_utf8<32>,
    strstream, istrstream, ostrstream, pmr::monotonic_buffer_resource, pmr::synchronized_pool_resource, random_device,
    filesystem::filesystem_error, filesystem::file_status, filesystem::directory_iterator>();
  chrono::year_month_weekday(chrono::sys_days(chrono::year_month_day(chrono::sys_days()))).ok();
}
}
#pragma clang diagnostic pop
// The namespace is complete before the parser looks ahead into the source.
;
#include "/build/${UNIT}"
`;
