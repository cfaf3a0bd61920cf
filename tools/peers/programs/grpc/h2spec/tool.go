// Package h2spec only names the version of h2spec that is built beside it.
package h2spec
