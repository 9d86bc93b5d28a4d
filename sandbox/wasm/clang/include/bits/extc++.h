// All of the GCC extensions that the sandbox has.
#pragma once
#include <bits/stdc++.h>
#include <ext/numeric>
#include <ext/pb_ds/assoc_container.hpp>
#include <ext/rope>
